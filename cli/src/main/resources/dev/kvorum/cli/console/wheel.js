// The ring as a wheel: an arc for each node, as long as its share of the shards, and an arrow for moves.

import {isAlive} from './cluster.js';
import {link, svg} from './dom.js';
import {count, plural, sum} from './format.js';

const INNER = 186;
const OUTER = 224;
const ZONE = 236;
const ZONE_GAP = 0.014;

// Angles are in turns, clockwise from the top.
const at = (radius, turn) =>
  [Math.sin(turn * 2 * Math.PI), -Math.cos(turn * 2 * Math.PI)].map(part => +(radius * part).toFixed(1));
const arc = (radius, from, to) =>
  `${at(radius, from)}A${radius},${radius} 0 ${+(Math.abs(to - from) > 0.5)} ${+(to > from)} ${at(radius, to)}`;

/** A node without shards gets a short arc too, so that arrows can point at it. */
function spansOf({zones, nodes}) {
  const least = sum(nodes, node => node.shards) / nodes.length * 0.85;
  const weight = node => Math.max(least, node.shards);
  const gap = Math.min(ZONE_GAP, 0.2 / zones.length);
  const unit = (1 - zones.length * gap) / sum(nodes, weight);
  const spans = new Map();
  let turn = -gap / 2;
  for (const zone of zones) {
    turn += gap;
    for (const node of zone.nodes) {
      const length = weight(node) * unit;
      const margin = Math.min(0.0028, length / 4);
      spans.set(node.id, {from: turn + margin, to: turn + length - margin, middle: turn + length / 2, length});
      turn += length;
    }
  }
  return spans;
}

/** Text along the circle, upright in the lower half too. */
function label(kind, id, radius, turn, text) {
  const reach = turn > 0.25 && turn < 0.75 ? -0.2 : 0.2;
  return [
    svg('path', {id, fill: 'none', d: `M${arc(radius, turn - reach, turn + reach)}`}),
    svg(`text.${kind}`, svg('textPath', {href: `#${id}`, startOffset: '50%'}, text)),
  ];
}

function nodeArc(node, {from, to, middle, length}, chosen) {
  const letters = length * 165;
  const name = [node.name, node.name.split('-').at(-1)].find(text => text.length <= letters);
  const colour = isAlive(node) ? node.colour : 'bad';
  const shape = node.shards && isAlive(node) ? '' : 'hollow';
  return svg(`a.node.${colour}.${shape}.${chosen && chosen !== node ? 'faint' : ''}`,
    {href: link('ring', chosen === node ? {} : {node: node.name})},
    svg('title', `${node.name}: ${node.state}, ${plural(node.shards, 'shard')}`),
    svg('path.arc', {d: `M${arc(OUTER, from, to)}L${arc(INNER, to, from)}Z`}),
    label('name', `node-${node.id}`, (INNER + OUTER) / 2, middle, name));
}

function zoneArc(zone, place, spans) {
  const {from} = spans.get(zone.nodes[0].id);
  const {to} = spans.get(zone.nodes.at(-1).id);
  return svg(`g.${zone.colour}`,
    svg('path.rim', {d: `M${arc(ZONE, from, to)}`}),
    label('zone', `zone-${place}`, ZONE + 15, (from + to) / 2, zone.name));
}

/** Each shard has its own place on an arc, so that arrows between the same nodes do not cover each other. */
function arrow({shard, move}, cluster, spans, chosen) {
  const offset = (shard * 0.618 % 1 - 0.5) * 0.6;
  const [source, target] = [spans.get(move.from), spans.get(move.to)];
  const [from, to] = [source.middle + offset * source.length, target.middle - offset * target.length];
  const depth = Math.max(70, INNER - 45 - 330 * Math.abs(to - from));
  const isFaint = chosen && chosen.id !== move.from && chosen.id !== move.to;
  const d = `M${at(INNER - 7, from)}C${at(depth, from)} ${at(depth, to)} ${at(INNER - 14, to)}`;
  return svg(`g.move.${cluster.node(move.to).colour}.${isFaint ? 'faint' : ''}`,
    svg('title', `shard ${shard}: ${move.stage}`),
    svg('path.track', {d}),
    svg('path.flow', {d}),
    svg('path.tip', {d: `M${at(INNER - 5, to)}L${at(INNER - 15, to - 0.004)} ${at(INNER - 15, to + 0.004)}Z`}));
}

export function wheel(cluster, chosen) {
  const {ring, nodes, zones} = cluster;
  const spans = spansOf(cluster);
  const moving = ring.table.filter(({move}) => move && spans.has(move.from) && spans.has(move.to));
  return svg('svg.wheel', {viewBox: '-266 -266 532 532', 'aria-label': 'The nodes by zone'},
    svg('g', zones.map((zone, place) => zoneArc(zone, place, spans))),
    svg('g', nodes.map(node => nodeArc(node, spans.get(node.id), chosen))),
    svg('g', moving.map(row => arrow(row, cluster, spans, chosen))),
    svg('text.total', {y: -12}, count((chosen ?? ring).shards)),
    svg('text.caption', {y: 24}, chosen ? `shards on ${chosen.name}` : `shards × ${plural(ring.factor, 'replica')}`));
}
