// A KVCluster's conditions and events, each in one line.

import {card, empty, html, problem} from './dom.js';
import {plural} from './format.js';
import {OBSTACLES} from './plot.js';

const EVENTS_SHOWN = 100;
const JOURNAL_LINE_BYTES = 256;

/** One reconcile writes its journal lines and Events within this time. */
const SAME_MS = 3000;

const SIGNS = {good: '✓', busy: '↻', warn: '!', bad: '✕', plain: '·'};

/** The tone of each condition while it is True, and while it is False. Those without one are not worth a line. */
const TONES = {
  Ready: ['good', 'warn'],
  Available: ['good', 'bad'],
  Progressing: ['busy'],
  Degraded: ['bad'],
  RingStable: ['good', 'busy'],
  ScalingLimited: ['warn'],
  UpdateAvailable: ['warn'],
  ShardTooLarge: ['warn'],
  Paused: ['warn'],
  Asleep: ['warn'],
  Secure: ['good', 'plain'],
  BackedUp: ['good', 'warn'],
  Archiving: ['good', 'warn'],
  BackupPrefixShared: ['warn'],
  Restored: ['good', 'busy'],
};
const URGENCY = ['bad', 'warn', 'busy', 'plain', 'good'];

const toneOf = ({type, status}) =>
  status === 'Unknown' || !TONES[type] ? 'plain' : TONES[type][status === 'True' ? 0 : 1];
const stateOf = ({type, status}) => ({True: type, False: `Not ${type}`})[status] ?? `${type} unknown`;
const statesOf = conditions => conditions.map(stateOf).join(' · ');
const overlap = (a, b) =>
  a.message && b.message && (a.message.startsWith(b.message) || b.message.startsWith(a.message));
const sign = (tone, text = SIGNS[tone]) => html(`span.sign.${tone}`, text);

export function conditionsCard({metadata, status: {conditions = []} = {}}) {
  const told = conditions.filter(toneOf).sort((a, b) => URGENCY.indexOf(toneOf(a)) - URGENCY.indexOf(toneOf(b)));
  const rest = conditions.filter(condition => !toneOf(condition));
  const isOld = conditions.some(condition => condition.observedGeneration < metadata.generation);
  const groups = Map.groupBy(told, condition => told.find(other => overlap(other, condition)) ?? condition);
  const line = ([first, same]) =>
    html(`li.${['good', 'plain'].includes(toneOf(first)) ? '' : 'whole'}`, {tabindex: 0}, sign(toneOf(first)),
      html('strong', statesOf(same)), ' ', same.map(({message}) => message).sort().at(-1));
  return card('conditions', 'Conditions', isOld && 'of an earlier spec', conditions.length
    ? html('ul.lines', [...groups].map(line),
      rest.length > 0 && html('li.whole', sign('good'), `Not ${rest.map(({type}) => type).join(', not ')}`))
    : empty('No conditions yet', 'The operator has not reconciled this KVCluster.'));
}

/** Splits "OpsHigh: requests reach opsPerNode (the load at that time)". */
export function decisionOf(text) {
  const [, reason, why, figures] =
    text.match(/^(\w+): (.*?)(?: \(((?:at \S+ )?\d+ ops\/s.*?)\)?)?$/s) ?? [text, '', text];
  return {reason, why, figures};
}

/** Separates an event's message from the conditions that it has changed. */
function entryOf(time, reason, text, isWarning) {
  const [, states, message] = text.match(/^((?:\w+ is (?:True|False|Unknown)(?:, )?)+): (.*)$/s) ?? [text, null, text];
  const changed = states?.split(', ').map(state => state.split(' is ')).map(([type, status]) => ({type, status})) ?? [];
  return {atMs: +new Date(time), reason, message, changed, isWarning, isAction: !states};
}

function journalEntry(line) {
  const [, time, reason, text] = line.match(/^(\S+) (\w+): (.*)$/s) ?? [line, NaN, '', line];
  return {...entryOf(time, reason, text), isCut: new Blob([line]).size > JOURNAL_LINE_BYTES - 4};
}

/** Two actions can have like messages, such as the names of the pods 1 and 10. */
const repeats = (entry, other) => entry.isAction && other.isAction
  ? entry.reason === other.reason && (entry.isCut ? overlap(entry, other) : entry.message === other.message)
  : overlap(entry, other);

/** Joins what one reconcile has said several times: as an action, for each condition, and cut short in the journal. */
function joined(entries) {
  const kept = [];
  for (const entry of entries) {
    const same = kept.findLast(other => Math.abs(other.atMs - entry.atMs) <= SAME_MS && repeats(entry, other));
    if (!same) {
      kept.push(entry);
      continue;
    }
    // An action names the event best, and Ready the least.
    const isVague = !same.isAction && same.changed.every(({type}) => type === 'Ready');
    if (entry.isAction || isVague) same.reason = entry.reason;
    same.isAction ||= entry.isAction;
    same.changed.push(...entry.changed.filter(({type}) => !same.changed.some(other => other.type === type)));
    if (entry.message.length > same.message.length) same.message = entry.message;
  }
  return kept;
}

function wording({reason, message, changed, isWarning}) {
  const [, verb, size, rest] = reason === 'AutoscalerDecided' && message.match(/^(\w+) (\d+) nodes\. (.*)$/s) || [];
  if (!verb) {
    const tones = changed.map(toneOf);
    const tone = tones.includes('bad') ? 'bad' : tones.includes('busy') ? 'busy' : isWarning ? 'warn' : 'plain';
    return {sign: sign(tone), isRoutine: tone === 'plain', title: reason, text: message, more: statesOf(changed)};
  }
  const {reason: cause, why, figures} = decisionOf(rest);
  const arrow = /High$/.test(cause) ? '▲' : cause === 'LoadLow' ? '▼' : cause === 'OutsideLimits' && '◆';
  return {
    sign: arrow ? sign('moving', arrow) : sign(cause in OBSTACLES ? 'warn' : 'plain'),
    isRoutine: !arrow && !(cause in OBSTACLES),
    title: arrow ? `${verb === 'wants' ? 'Wants' : 'Recommends'} ${plural(+size, 'node')}` : cause,
    text: why,
    more: [arrow && cause, figures].filter(Boolean).join(': '),
  };
}

function eventLine(entry) {
  const {sign, isRoutine, title, text, more} = wording(entry);
  const date = new Date(entry.atMs);
  const isToday = date.toDateString() === new Date().toDateString();
  const time = isToday ? date.toLocaleTimeString('en-GB')
    : date.toLocaleString('en-GB', {day: 'numeric', month: 'short', hour: '2-digit', minute: '2-digit'});
  return html(`li.${isRoutine ? 'routine' : ''}`, {tabindex: 0}, html('time', time), sign,
    html('strong', title), ' ', text, more && html('span.more', ` (${more})`));
}

/** Events end after an hour or so, and the journal after 20 lines. Either may know more than the other. */
export function eventsCard({metadata, status: {journal = []} = {}}, events) {
  const announced = events.items.filter(event => event.involvedObject.uid === metadata.uid).map(event => entryOf(
    event.lastTimestamp ?? event.metadata.creationTimestamp, event.reason, event.message ?? '',
    event.type === 'Warning'));
  const byTime = (a, b) => a.atMs - b.atMs;
  const all = joined([...announced.sort(byTime).slice(-4 * EVENTS_SHOWN), ...journal.map(journalEntry)]).sort(byTime);
  return card('events', 'Events', 'newest first; choose one to read all of it',
    events.failure && problem(`Events cannot be read, so this is only the status journal: ${events.failure}`),
    all.length ? html('ol.lines', all.slice(-EVENTS_SHOWN).reverse().map(eventLine)) : empty('No recent events'));
}
