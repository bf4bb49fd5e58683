// The operator's history of a cluster's load, and the kinds of load in it.

import {ask} from './api.js';
import {count} from './format.js';

const WAIT_MS = 1500;

const percent = figure => `${count(figure)} %`;
const milliseconds = figure => `${figure < 10 ? +figure.toFixed(1) : count(figure)} ms`;

/** `key` is a column of the history, and `field` one of `spec.autoscaling.targets`. */
export const LOADS = [
  {key: 'ops', field: 'opsPerNode', title: 'Requests per second', text: count},
  {key: 'cpu', field: 'cpuUtilization', title: 'CPU for clients', text: percent},
  {key: 'storage', field: 'storageUtilization', title: 'Storage', text: percent},
  {key: 'p99', field: 'p99Milliseconds', title: 'Highest p99', text: milliseconds},
];

export const answering = point => point.nodes - point.silent;

/** Requests are shown for the whole cluster, so their target rises with the nodes that answer. */
export function targetOf({key}, point) {
  const target = point[`${key}Target`];
  return key === 'ops' && target != null ? target * answering(point) : target;
}

/** Each point lasts until the next one, unless there is a gap between them. */
function pointsOf({columns, rows, gapMs}) {
  const nowMs = Date.now();
  const points = rows.map(row => Object.fromEntries(columns.map((name, place) => [name, row[place]])));
  return points.map((point, place) => {
    const nextMs = points[place + 1]?.fromMs ?? 0;
    const endMs = nextMs - point.untilMs > gapMs ? point.untilMs : nextMs;
    return {...point, fromMs: nowMs + point.fromMs, untilMs: nowMs + point.untilMs, endMs: nowMs + endMs};
  });
}

let known = {};

/**
 * The latest `points`, oldest first; the `current` one, unless sampling has stopped; and the `error` of the last try.
 * An operator that does not answer does not hold the page up, and what it has told before stays.
 */
export async function readHistory(uid) {
  if (known.uid !== uid) known = {uid, points: []};
  const mine = known;
  mine.reading ??= ask('history', {uid})
    .then(table => ({points: pointsOf(table), gapMs: table.gapMs, error: null}), error => ({error}))
    .then(found => Object.assign(mine, found, {reading: null}));
  await Promise.race([mine.reading, new Promise(done => setTimeout(done, WAIT_MS))]);
  const last = mine.points.at(-1);
  return {...mine, current: last && Date.now() - last.untilMs <= mine.gapMs ? last : null};
}
