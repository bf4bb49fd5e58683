// The page "Nodes": their load, and the keys and shards that cause most of it.

import {addLoads, nodeName, nodeState, readCluster} from './cluster.js';
import {bar, card, empty, html, link, quiet, table, tile, tiles} from './dom.js';
import {base64Of, count, duration, latency, plural, readable, size, sum} from './format.js';

const BUSIEST_SHOWN = 6;
const MAX_NODES_ON_TOP = 12;

const fullness = ({load: {disk}}) => disk.usedBytes / disk.volumeBytes || 0;
const percent = share => `${count(share * 100)} %`;
const highest = (nodes, figure) => nodes.reduce((a, b) => figure(b) > figure(a) ? b : a);

function summary(loaded, nodes) {
  const slowest = highest(loaded, node => node.load.p99Us);
  const fullest = highest(loaded, fullness);
  return tiles(
    tile('Requests per second', count(sum(loaded, node => node.load.perSecond)),
      `${loaded.length} of ${plural(nodes.length, 'node')} answered`),
    tile('Highest p99', latency(slowest.load.p99Us), slowest.load.p99Us ? slowest.name : 'no requests for a minute'),
    tile('Table files', size(sum(loaded, node => node.load.disk.tableBytes)), 'all replicas together'),
    tile('Fullest volume', percent(fullness(fullest)), fullest.name));
}

function nodeRow(node, mostPerSecond) {
  const {load} = node;
  const known = [
    [nodeName(node), quiet(node.leads ? ' leads' : node.votes && ' votes')], node.zone, nodeState(node), node.shards,
  ];
  if (!load) return [...known, quiet(node.silence)];
  return [
    ...known,
    [count(load.perSecond), bar(load.perSecond / mostPerSecond, node.colour)],
    latency(load.p99Us),
    load.cores?.toFixed(2) ?? '–',
    [percent(fullness(node)), bar(fullness(node), fullness(node) > 0.85 ? 'bad' : 'plain')],
    duration(load.uptimeMs / 1000),
  ];
}

/** Each node counts what came through its own door, so the entries of one key or shard add up. */
function busiest(entries, identity) {
  return [...Map.groupBy(entries, identity).values()]
    .map(same => ({...same[0], perSecond: sum(same, entry => entry.perSecond)}))
    .sort((a, b) => b.perSecond - a.perSecond)
    .slice(0, BUSIEST_SHOWN);
}

const rate = (entry, top) => [count(entry.perSecond), bar(entry.perSecond / top[0].perSecond)];

function keysCard(loaded) {
  const entries = loaded.flatMap(node => node.load.topKeys ?? [])
    .map(entry => ({...entry, key: entry.key == null ? entry.keyBase64 : base64Of(entry.key)}));
  const top = busiest(entries, entry => `${entry.bucket} ${entry.shard} ${entry.key}`);
  const name = ({bucket, key}) => key == null
    ? quiet('no permission to read')
    : html('a.key', {href: link('keys', {bucket, key})}, readable(key));
  return card('busiest-keys', 'Busiest keys', 'sampled over ten seconds', top.length
    ? table(['Key', 'Bucket', '>Requests/s'], top.map(entry => [name(entry), entry.bucket, rate(entry, top)]))
    : empty('No key stands out', 'A key shows from about 25 requests per second at one node.'));
}

function shardsCard(loaded, {ring, node}) {
  const top = busiest(loaded.flatMap(each => each.load.topShards), entry => entry.shard);
  const first = ({shard}) => ring.table.filter(row => row.shard === shard).map(row => nodeName(node(row.replicas[0])));
  return card('busiest-shards', 'Busiest shards', 'over about a minute', top.length
    ? table(['Shard', 'First replica', '>Requests/s'], top.map(entry => [entry.shard, first(entry), rate(entry, top)]))
    : empty('No requests', 'No node has counted one lately.'));
}

export async function nodesPage() {
  const cluster = await readCluster();
  const loaded = await addLoads(cluster.nodes);
  const mostPerSecond = Math.max(...loaded.map(node => node.load.perSecond));
  const list = card('node-list', 'Nodes', 'A request counts at the node that received it',
    table(['Node', 'Zone', 'State', '>Shards', '>Requests/s', '>p99', '>Cores', '>Volume', '>Up'],
      cluster.nodes.map(node => nodeRow(node, mostPerSecond))));
  if (!loaded.length) return list;
  const causes = html('div.columns', keysCard(loaded), shardsCard(loaded, cluster));
  return [summary(loaded, cluster.nodes), cluster.nodes.length > MAX_NODES_ON_TOP ? [causes, list] : [list, causes]];
}
