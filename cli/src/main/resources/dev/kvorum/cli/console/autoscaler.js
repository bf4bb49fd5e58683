// The page "Autoscaler": the present load, its history with the decisions, and the KVCluster's conditions and events.

import {ask} from './api.js';
import {badge, card, empty, html, link, problem, quiet, tile} from './dom.js';
import {count, duration, plural, when} from './format.js';
import {LOADS, readHistory, targetOf} from './history.js';
import {OBSTACLES, plot} from './plot.js';
import {conditionsCard, decisionOf, eventsCard} from './status.js';

const RANGES = new Map([['5 min', 5], ['15 min', 15], ['1 h', 60], ['6 h', 360], ['24 h', 1440]]);
const MINUTE_MS = 60_000;

function modeTile({mode = 'Off', minReplicas = 1, maxReplicas}) {
  const limits = maxReplicas ? `${minReplicas} to ${plural(maxReplicas, 'node')}` : `${minReplicas} or more nodes`;
  return tile('Mode', mode, mode === 'Off' ? 'spec.replicas sets the size' : limits);
}

function nodesTile({readyReplicas = 0, replicas = 0, phase}, current) {
  return tile('Nodes ready', `${readyReplicas} of ${replicas}`,
    current?.silent ? `${current.silent} silent` : phase, current?.silent ? 'bad' : '');
}

function loadTile(load, targets, current) {
  const figure = current?.[load.key];
  const setting = targets[load.field];
  const target = current && targetOf(load, current);
  const isAbove = figure != null && target != null && figure > target;
  const note = setting == null ? 'no target'
    : target == null && load.key === 'ops' ? `target ${count(setting)} per node`
    : `target ${load.text(target ?? setting)}`;
  return tile(load.title, figure == null ? '–' : load.text(figure), isAbove ? `above ${note}` : note,
    isAbove ? 'warn' : '');
}

/** The present decision in a sentence. Its figures are left out, because they are those of its first moment. */
function verdict({mode = 'Off'}, latest) {
  if (mode === 'Off') return 'Autoscaling is off';
  if (!latest) return 'The autoscaler has not decided yet';
  const {reason, why} = decisionOf(latest.reason ?? '');
  return [
    `${mode === 'Auto' ? 'Wants' : 'Recommends'} ${plural(latest.targetReplicas, 'node')} `,
    badge(reason, reason in OBSTACLES ? 'warn' : /High|Low|Limits|Resizing/.test(reason) ? 'busy' : ''), ' ',
    html('span.quiet.why', `${why} · decided `, when(latest.since)),
  ];
}

/** The shortest range that shows the last hour and the last change of size, but no time before the first sample. */
function usualMinutes(points) {
  const age = point => point ? (Date.now() - point.fromMs) / MINUTE_MS : 0;
  const changed = points.findLast((point, place) => place && point.wanted !== points[place - 1].wanted);
  const range = [...RANGES.values()].find(minutes => minutes >= Math.max(60, 1.2 * age(changed))) ?? Infinity;
  return Math.max(2, Math.min(range, age(points[0])));
}

function withoutPoints({error}) {
  if (!error) return empty('', 'Asking the operator …');
  return error.status === 404
    ? empty('No samples yet', 'They begin once the nodes form a cluster. An operator before 0.3.0 keeps none.')
    : empty('The operator’s history cannot be read', html('span', `${error.message}. `),
      'The console needs to list pods and forward ports in the operator’s namespace (--operator-namespace).');
}

function historyCard(autoscaling, latest, history, parameters) {
  const {mode = 'Off', targets = {}, maxReplicas, scaleUp, scaleDown} = autoscaling;
  const {points, current, error} = history;
  const minutes = [...RANGES.values()].find(range => range === +parameters.get('minutes')) ?? usualMinutes(points);
  const hasTarget = load => targets[load.field] != null;
  const loads = LOADS.filter(load =>
    load.key === 'ops' || hasTarget(load) || load.key === 'cpu' && !LOADS.some(hasTarget));
  const ranges = html('nav.ranges', [...RANGES].map(([title, range]) =>
    html('a', {href: link('autoscaler', {minutes: range}), 'aria-current': range === minutes && 'true'}, title)));
  if (!points.length) return card('history', verdict(autoscaling, latest), '', withoutPoints(history));
  return card('history', verdict(autoscaling, latest), ranges,
    !current && problem(['The last sample was taken ', when(points.at(-1).untilMs), '. ', error?.message]),
    plot(history, minutes * MINUTE_MS, loads, mode === 'Off' ? undefined : maxReplicas),
    mode !== 'Off' && scaleUp && scaleDown && quiet(`It grows after ${duration(scaleUp.stabilizationSeconds)} of load`
      + ` near a target, and shrinks after ${duration(scaleDown.stabilizationSeconds)} of low load.`));
}

export async function autoscalerPage(parameters, about) {
  if (!about.kubernetes) {
    return empty('The autoscaler is part of the operator', 'Start the console through a kubeconfig to see it.');
  }
  const listing = ask('events').catch(error => ({items: [], failure: error.message}));
  const resource = await ask('resource');
  const {metadata, spec: {autoscaling = {}}, status = {}} = resource;
  const [history, events] = await Promise.all([readHistory(metadata.uid), listing]);
  return [
    html('div.tiles.figures', modeTile(autoscaling), nodesTile(status, history.current),
      LOADS.map(load => loadTile(load, autoscaling.targets ?? {}, history.current))),
    historyCard(autoscaling, status.autoscaler, history, parameters),
    html('div.columns.aside', conditionsCard(resource), eventsCard(resource, events)),
  ];
}
