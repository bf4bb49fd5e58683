// Plots load, targets and nodes over a common time axis, with the autoscaler's decisions across all of them.

import {html, svg, update} from './dom.js';
import {count, plural} from './format.js';
import {answering, targetOf} from './history.js';

const LEFT = 62;
const RIGHT = 8;
const MARKS = 20;
const TITLE = 36;
const AXIS = 24;
const LETTER = 7.4;
const MARK_WIDTH = 16;
const TICK_MINUTES = [1, 2, 5, 10, 15, 30, 60, 120, 180, 360, 720];

/** One slow request can be a hundred times the target, and would flatten all else. */
const MAX_P99_TARGETS = 4;

const RESIZES = {
  OpsHigh: 'requests', CpuHigh: 'CPU', StorageHigh: 'storage', LatencyHigh: 'p99', LoadLow: 'low load',
  OutsideLimits: 'limits',
};
export const OBSTACLES = {
  AtMaximum: 'at maximum', HotShard: 'hot shard', NoRelief: 'no relief', NoTarget: 'no target',
};

const clock = (ms, parts) => new Date(ms).toLocaleTimeString('en-GB', {hour: '2-digit', minute: '2-digit', ...parts});
const compact = new Intl.NumberFormat('en', {notation: 'compact', maximumFractionDigits: 2}).format;

/** Splits the points into runs without a gap, leaving out those that `holds` rejects. */
function runs(points, holds) {
  const found = [];
  for (const point of points.filter(holds)) {
    if (found.at(-1)?.at(-1).endMs === point.fromMs) found.at(-1).push(point);
    else found.push([point]);
  }
  return found;
}

/** The top of an axis, such that its half is a round figure too. */
function roundUp(figure) {
  const unit = 10 ** Math.floor(Math.log10(figure));
  return unit * [1, 1.2, 1.6, 2, 3, 4, 5, 6, 8, 10].find(factor => factor * unit >= figure * 0.999);
}

/** The paths of a figure: `slope` connects its samples, and `steps` holds each value until the next. */
function shapes({points, x}, y, figure) {
  const known = runs(points, point => figure(point) != null);
  const at = (ms, point) => `${x(ms)},${y(figure(point))}`;
  const slope = run => [at(run[0].fromMs, run[0]), run.map(point => at((point.fromMs + point.untilMs) / 2, point)),
    at(run.at(-1).endMs, run.at(-1))].flat();
  const steps = run => run.flatMap(point => [at(point.fromMs, point), at(point.endMs, point)])
    .filter((corner, place, all) => [-1, 1].some(side => all[place + side]?.split(',')[1] !== corner.split(',')[1]));
  const paths = corners => ({
    line: known.map(run => `M${corners(run).join(' ')}`).join(''),
    area: known.map(run => `M${x(run[0].fromMs)},${y(0)} ${corners(run).join(' ')}V${y(0)}Z`).join(''),
  });
  return {slope: () => paths(slope), steps: () => paths(steps)};
}

/** Draws the frame of a panel. `content` gets the function that turns a figure into a height. */
function panel(frame, place, {title, reading, max, ticks, label}, content) {
  const top = MARKS + place * (TITLE + frame.panelHeight) + TITLE;
  const y = figure => +(top + frame.panelHeight * (1 - Math.min(figure, max) / max)).toFixed(1);
  const span = (fromMs, endMs) => ({
    x: frame.x(fromMs), width: Math.max(1, frame.x(endMs) - frame.x(fromMs)), y: top, height: frame.panelHeight,
  });
  return svg('g.panel',
    frame.resizes.map(run => svg('rect.band', span(run[0].fromMs, run.at(-1).endMs))),
    frame.gaps.map(gap => svg('rect', {fill: 'url(#gap)'}, span(...gap))),
    ticks.map(tick => [
      svg('path.grid', {d: `M${LEFT},${y(tick)}H${frame.width - RIGHT}`}),
      svg('text', {x: LEFT - 8, y: y(tick) + 4, 'text-anchor': 'end'}, label(tick)),
    ]),
    frame.marks.map(mark => svg('path.rule', {d: `M${frame.x(mark.atMs)},${place ? top : MARKS}V${y(0)}`})),
    content(y),
    frame.pointedMs && svg('path.pointer', {d: `M${frame.x(frame.pointedMs)},${top}v${frame.panelHeight}`}),
    svg('text.title', {x: 0, y: top - 12}, title, svg('tspan.reading', {dx: 10}, reading)));
}

function loadPanel(frame, load, place) {
  const {points, pointed} = frame;
  const highest = figure => Math.max(0, ...points.map(point => figure(point) ?? 0));
  const [peak, target] = [highest(point => point[load.key]), highest(point => targetOf(load, point))];
  const shown = load.key === 'p99' && target ? Math.min(peak, MAX_P99_TARGETS * target) : peak;
  const max = roundUp(Math.max(shown, target * 1.1, 2));
  const reading = pointed && [
    pointed[load.key] == null ? 'unknown' : load.text(pointed[load.key]),
    targetOf(load, pointed) != null && `target ${load.text(targetOf(load, pointed))}`,
  ].filter(Boolean).join(' · ');
  const label = tick => (tick === max && peak > max ? '≥' : '') + (load.key === 'ops' ? compact : load.text)(tick);
  return panel(frame, place, {title: load.title, reading, max, ticks: [0, max / 2, max], label}, y => {
    const {line, area} = shapes(frame, y, point => point[load.key]).slope();
    return svg('g.busy', svg('path.area', {d: area}), svg('path.curve', {d: line}),
      svg('path.target', {d: shapes(frame, y, point => targetOf(load, point)).steps().line}));
  });
}

function nodesPanel(frame, place) {
  const {points, pointed, limit} = frame;
  const most = Math.max(1, ...points.flatMap(point => [point.nodes, point.wanted]));
  const max = Math.max(most, limit) * 1.12;
  const ticks = [...new Set([limit, most, ...points.map(point => point.nodes).sort((a, b) => a - b), 0])]
    .filter(tick => tick != null)
    .reduce((kept, tick) => kept.some(other => Math.abs(other - tick) < max / 6) ? kept : [...kept, tick], []);
  const reading = pointed && [
    count(pointed.nodes), pointed.silent && `${pointed.silent} silent`,
    pointed.wanted !== pointed.nodes && `${pointed.wanted} wanted`, pointed.reason,
  ].filter(Boolean).join(' · ');
  return panel(frame, place, {title: 'Nodes', reading, max, ticks, label: count}, y => {
    const steps = figure => shapes(frame, y, figure).steps();
    const silent = figure => steps(point => point.silent ? figure(point) : null).area;
    const {line, area} = steps(answering);
    return svg('g.zone1',
      limit != null && svg('path.limit', {d: `M${LEFT},${y(limit)}H${frame.width - RIGHT}`}),
      svg('path.area', {d: area}),
      svg('path', {fill: 'url(#silent)', 'fill-rule': 'evenodd', d: silent(point => point.nodes) + silent(answering)}),
      svg('path.curve', {d: line}),
      svg('path.wanted', {d: steps(point => point.wanted === point.nodes ? null : point.wanted).line}));
  });
}

/** The moments at which the autoscaler asked for another size, or met an obstacle. */
function marksOf(points) {
  return points.flatMap(({fromMs: atMs, reason, wanted, replicas}, place) => {
    const before = points[place - 1];
    if (reason in RESIZES && wanted !== replicas && wanted !== before?.wanted) {
      return {atMs, sign: wanted > replicas ? '▲' : '▼', tone: 'moving', size: wanted, why: RESIZES[reason]};
    }
    const isNew = reason in OBSTACLES && reason !== before?.reason;
    return isNew ? {atMs, sign: '!', tone: 'bad', why: OBSTACLES[reason]} : [];
  });
}

/** Leaves out obstacles that would cover another mark. */
const spaced = (marks, x) => marks.filter((mark, place) => mark.size
  || [marks[place - 1], marks.slice(place).find(next => next.size)]
    .every(other => !other || Math.abs(x(other.atMs) - x(mark.atMs)) >= MARK_WIDTH));

/** Each mark gets as much of its label as fits before the next. The last one may have it on its left. */
function markLabels({marks, x, width}) {
  let takenX = 0;
  return marks.map(({atMs, sign, tone, size, why}, place) => {
    const whole = size ? `${plural(size, 'node')}: ${why}` : why;
    const fits = (text, room) => text.length * LETTER + MARK_WIDTH <= room;
    const next = marks[place + 1];
    const room = (next ? x(next.atMs) : width) - x(atMs);
    const isLeft = !next && !fits(whole, room) && fits(whole, x(atMs) - takenX);
    const text = isLeft ? whole : [whole, `${size ?? ''}`].find(each => fits(each, room)) ?? '';
    takenX = x(atMs) + text.length * LETTER + MARK_WIDTH;
    return svg(`g.mark.${tone}`, svg('title', `${clock(atMs, {second: '2-digit'})} ${whole}`),
      svg('text.sign', {x: x(atMs), y: 15, 'text-anchor': 'middle'}, sign),
      svg('text', {x: x(atMs) + (isLeft ? -9 : 9), y: 15, 'text-anchor': isLeft && 'end'}, text));
  });
}

function timeAxis({fromMs, nowMs, width, x, pointedMs}, y) {
  const stepMs = 60_000 * (TICK_MINUTES.find(minutes => x(fromMs + minutes * 60_000) - LEFT >= 70) ?? 720);
  const zoneMs = new Date(nowMs).getTimezoneOffset() * 60_000;
  const firstMs = Math.ceil((fromMs - zoneMs) / stepMs) * stepMs + zoneMs;
  const [ownX, own] = pointedMs ? [Math.min(x(pointedMs), width - 32), clock(pointedMs, {second: '2-digit'})]
    : [width - RIGHT - 12, 'now'];
  return svg('g', {'text-anchor': 'middle'},
    Array.from({length: Math.floor((nowMs - firstMs) / stepMs) + 1}, (_, place) => firstMs + place * stepMs)
      .filter(ms => Math.abs(x(ms) - ownX) > 50 && x(ms) < width - 18)
      .map(ms => svg('text', {x: x(ms), y}, clock(ms))),
    svg('text.title', {x: ownX, y}, own));
}

const hatch = (id, tone, size) =>
  svg('pattern', {id, width: size, height: size, patternUnits: 'userSpaceOnUse', patternTransform: 'rotate(45)'},
    svg(`path.hatch.${tone}`, {d: `M1,0v${size}`}));

/** Names only what is on the plot. */
function legend({points, loads, resizes, gaps, limit}) {
  const line = kind => svg(`path.${kind}`, {d: 'M0,6h24'});
  const box = (kind, fill) => svg(`rect.${kind}`, {width: 24, height: 12, fill});
  return html('div.legend.quiet', [
    [loads.some(load => points.some(point => targetOf(load, point) != null)), line('target'), 'target'],
    [points.some(point => point.wanted !== point.nodes), line('wanted'), 'nodes wanted'],
    [limit, line('limit'), 'maxReplicas'],
    [resizes.length, box('band'), 'resizing'],
    [points.some(point => point.silent), box('', 'url(#silent)'), 'unresponsive nodes'],
    [gaps.length, box('', 'url(#gap)'), 'no samples'],
  ].filter(([isShown]) => isShown)
    .map(([, sample, text]) => html('span', svg('svg', {width: 24, height: 12}, sample), text)));
}

// What the plot shows, kept for the redrawing between refreshes.
let shown;
let pointedX;

function frameOf({history: {points: all, current}, spanMs, nowMs, loads, maxReplicas}) {
  const main = document.querySelector('main');
  const width = Math.floor(main.clientWidth - 2 * parseFloat(getComputedStyle(main).paddingLeft) - 42);
  const fromMs = nowMs - spanMs;
  const msPerPixel = spanMs / (width - LEFT - RIGHT);
  const points = all.filter(point => point.endMs >= fromMs)
    .map(point => point === current ? {...point, endMs: nowMs} : point);
  const edges = [fromMs, ...runs(points, Boolean).flatMap(run => [run[0].fromMs, run.at(-1).endMs]), nowMs];
  const pointedMs = pointedX >= LEFT && pointedX <= width - RIGHT ? fromMs + (pointedX - LEFT) * msPerPixel : null;
  const x = ms => +(LEFT + Math.max(0, ms - fromMs) / msPerPixel).toFixed(1);
  return {
    points, loads, width,
    // A distant limit would flatten the steps.
    limit: points.some(point => maxReplicas <= 2 * Math.max(point.nodes, point.wanted)) ? maxReplicas : null,
    fromMs, nowMs, pointedMs, x,
    panelHeight: loads.length > 2 ? 72 : loads.length > 1 ? 100 : 140,
    pointed: pointedMs && points.find(point => point.fromMs <= pointedMs && pointedMs <= point.endMs),
    marks: spaced(marksOf(all).filter(mark => mark.atMs >= fromMs), x),
    resizes: runs(points, point => point.activity === 'resizing'),
    gaps: edges.flatMap((edge, place) => place % 2 && x(edge) > x(edges[place - 1]) ? [[edges[place - 1], edge]] : []),
  };
}

function parts() {
  const frame = frameOf(shown);
  const bottom = MARKS + (frame.loads.length + 1) * (TITLE + frame.panelHeight);
  return [
    svg('svg.plot', {width: frame.width, height: bottom + AXIS, role: 'img', 'aria-label': 'Load and nodes over time'},
      svg('defs', hatch('gap', 'plain', 7), hatch('silent', 'bad', 5)),
      frame.loads.map((load, place) => loadPanel(frame, load, place)),
      nodesPanel(frame, frame.loads.length),
      svg('g', markLabels(frame)),
      timeAxis(frame, bottom + 18)),
    legend(frame),
  ];
}

function redraw(x) {
  const place = document.getElementById('plot');
  pointedX = x;
  if (place) update(place, parts());
}

function point({target, clientX}) {
  const left = target.closest?.('.plot')?.getBoundingClientRect().left;
  if (left != null) redraw(clientX - left);
  else if (pointedX != null) redraw();
}

addEventListener('pointermove', point);
addEventListener('pointerdown', point);
addEventListener('resize', () => redraw());

/** A panel for each of `loads` and one for the nodes, over the last `spanMs`. Pointing at a time shows its figures. */
export function plot(history, spanMs, loads, maxReplicas) {
  shown = {history, spanMs, loads, maxReplicas, nowMs: Date.now()};
  return html('div', {id: 'plot'}, parts());
}
