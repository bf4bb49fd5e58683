// The page "Autoscaler": its settings and decisions, beside all that the operator has done lately.

import {ask} from './api.js';
import {badge, card, empty, facts, html, problem, quiet, tile, tiles} from './dom.js';
import {count, duration, when} from './format.js';

const DECIDED = 'AutoscalerDecided';
const DECISIONS_SHOWN = 20;
const MODES = {Auto: 'it sets the size', Recommend: 'it only advises', Off: 'spec.replicas sets the size'};

function journalEntry(line) {
  const [, time, reason, text] = line.match(/^(\S+) (\w+): (.*)$/s) ?? [line, null, '', line];
  return {time, reason, text};
}

const timeline = entries => html('ol.timeline', entries.map(({time, title, text, tone = 'plain'}) =>
  html(`li.${tone}`, html('div.head', html('strong.row', title), quiet(when(time))), html('p.quiet', text))));

function decision({time, text}) {
  const [, wish, reason, why] = text.match(/^(.*?)\. (\w+): (.*)$/s) ?? [text, 'decided', '', text];
  const tone = /High|Low|Limits/.test(reason) ? 'busy' : /Hot|Maximum|^No/.test(reason) ? 'warn' : 'plain';
  return {time, title: [`It ${wish}`, badge(reason, tone)], text: why, tone};
}

/** Events end after an hour or so, and the journal after 20 lines. Either may know more than the other. */
function decisionsCard(uid, journal, events) {
  const announced = events.items.filter(event => event.involvedObject.uid === uid)
    .map(event => ({time: event.lastTimestamp ?? event.metadata.creationTimestamp, text: event.message}));
  const further = journal.filter(entry =>
    entry.reason === DECIDED && !announced.some(event => event.text.startsWith(entry.text)));
  const all = [...announced, ...further].sort((a, b) => new Date(b.time) - new Date(a.time));
  return card('decisions', 'Decisions', 'newest first',
    events.failure && problem(`Events cannot be read, so decisions may be missing: ${events.failure}`),
    all.length
      ? timeline(all.slice(0, DECISIONS_SHOWN).map(decision))
      : empty('No recent decisions', 'The autoscaler decides while spec.autoscaling.mode is Auto or Recommend.'));
}

function targetsCard({targets = {}, scaleUp, scaleDown}, latest) {
  return card('targets', 'Targets', 'the one that needs most nodes decides', facts(
    targets.opsPerNode && ['Requests', `${count(targets.opsPerNode)} a second for each node`],
    targets.cpuUtilization && ['Processor', `${targets.cpuUtilization} %`],
    targets.storageUtilization && ['Storage', `${targets.storageUtilization} %`],
    targets.p99Milliseconds && ['p99', `${targets.p99Milliseconds} ms`],
    scaleUp && ['Grows after', duration(scaleUp.stabilizationSeconds)],
    scaleDown && ['Shrinks after', duration(scaleDown.stabilizationSeconds)],
    latest && ['Last decision', latest.reason]));
}

export async function autoscalerPage(parameters, about) {
  if (!about.kubernetes) {
    return empty('The autoscaler is part of the operator', 'Start the console through a kubeconfig to see it.');
  }
  const [{metadata, spec, status = {}}, events] =
    await Promise.all([ask('resource'), ask('decisions').catch(error => ({items: [], failure: error.message}))]);
  const {mode = 'Off', minReplicas, maxReplicas} = spec.autoscaling ?? {};
  const journal = (status.journal ?? []).map(journalEntry).reverse();
  const latest = status.autoscaler;
  return [
    tiles(
      tile('Mode', mode, MODES[mode]),
      tile('Nodes that serve', `${status.readyReplicas ?? 0} of ${status.replicas ?? 0}`, status.phase),
      tile('Nodes wanted', count(latest?.targetReplicas), latest ? ['decided ', when(latest.since)] : 'no decision'),
      tile('Limits', maxReplicas ? `${minReplicas ?? 1} to ${maxReplicas}` : '–', maxReplicas ? 'nodes' : 'none set')),
    html('div.columns',
      html('div.stack', mode !== 'Off' && targetsCard(spec.autoscaling, latest),
        decisionsCard(metadata.uid, journal, events)),
      card('journal', 'The operator’s journal', 'newest first',
        timeline(journal.map(entry => ({...entry, title: entry.reason}))))),
  ];
}
