// One key: its values, its replicas and, with --write, the form that changes it.

import {ask} from './api.js';
import {nodeName, nodeState, readCluster} from './cluster.js';
import {badge, card, empty, facts, html, problem, quiet, table} from './dom.js';
import {base64Of, bytesOf, readable, size, textOf, when} from './format.js';

const valuesOf = result => result.siblings ?? (result.status === 200 ? [result] : []);

function valueBox(value, place, all) {
  return html('div.value',
    html('div.row',
      all.length > 1 && (place ? badge('sibling') : badge('newest', 'busy')),
      quiet(value.kind ?? value.contentType, ' · ', size(bytesOf(value.valueBase64).length)),
      textOf(value.valueBase64) == null && badge('hexadecimal'),
      value.expiresAtMs && badge(['expires ', when(value.expiresAtMs)], 'warn')),
    html('pre', readable(value.valueBase64)));
}

function valuesCard({bucket, key}, result) {
  const values = valuesOf(result);
  return card('values', html('code', readable(key)), values.length > 1 && `${values.length} concurrent values`,
    values.map(valueBox),
    !values.length && empty('No value', 'The key was never written, was deleted, or has expired.'),
    facts(['Bucket', bucket], result.etag && ['ETag', result.etag], result.revision && ['Revision', result.revision]));
}

async function replicasCard(explain) {
  const {ring, node} = await readCluster();
  const row = ring.table.find(each => each.shard === explain?.shard);
  if (!row) throw new Error('the node did not name the key’s shard');
  const copy = ({id}) => id === row.move?.to ? 'arriving'
    : id === row.move?.from ? 'leaving'
    : row.incomplete.includes(id) ? 'incomplete' : 'complete';
  const part = ({name}) => name === explain.path.at(-1) ? 'coordinated'
    : explain.repaired?.includes(name) ? 'repaired'
    : explain.asked.find(asked => asked.node === name)?.state ?? quiet('not asked');
  return card('replicas', 'Replicas', `shard ${row.shard}`, table(['Node', 'Zone', 'State', 'Copy', 'In this read'],
    row.replicas.map(node).map(each => [nodeName(each), each.zone, nodeState(each), copy(each), part(each)])));
}

/** Writes only over the version that is shown, so that no unseen write is replaced. */
async function write({bucket, key}, shown, operation) {
  const condition = valuesOf(shown).length ? {ifMatch: shown.etag} : {ifAbsent: true};
  const operations = [{...operation, ...condition, keyBase64: key, context: shown.context}];
  const {results: [result]} = await ask('write', {bucket}, {operations});
  if (result.status === 412) throw new Error('The key has changed since it was shown. Open it again.');
  if (result.status >= 300) throw new Error(`${result.detail} (outcome: ${result.outcome})`);
}

function editCard(target, result, showAgain) {
  const [newest, sibling] = valuesOf(result);
  const before = newest ? textOf(newest.valueBase64) : '';
  // A text area would drop carriage returns.
  const isText = before != null && !before.includes('\r') && !newest?.kind;
  const secondsLeft = newest?.expiresAtMs && Math.max(1, Math.ceil((newest.expiresAtMs - Date.now()) / 1000));
  const text = html('textarea', {'aria-label': 'Value', rows: 4, spellcheck: 'false'}, before);
  const type = html('input', {value: newest?.contentType ?? 'text/plain'});
  const ttl = html('input', {placeholder: 'never, or such as 60s', value: secondsLeft && `${secondsLeft}s`});
  const outcome = html('div', {role: 'alert'});
  const send = operation =>
    write(target, result, operation).then(showAgain, error => outcome.replaceChildren(problem(error.message)));
  const save = () =>
    send({op: 'put', valueBase64: base64Of(text.value), contentType: type.value, ttl: ttl.value.trim() || undefined});
  const remove = () => confirm(`Delete ${readable(target.key)}?`) && send({op: 'delete'});
  return card('edit', newest ? 'Edit' : 'Create', sibling && 'replaces all siblings',
    isText ? text : html('p.quiet', 'Collections, binary values and text with carriage returns can only be deleted.'),
    html('div.row.fields',
      isText && [html('label', 'Content type', type), html('label', 'Expires in', ttl)],
      isText && html('button.primary', {click: save}, 'Save'),
      newest && html('button.bad', {click: remove}, 'Delete')),
    outcome);
}

export async function showKey(place, target, about) {
  try {
    const {results: [result]} = await ask('key', target);
    if (result.status > 300 && result.status !== 404) throw new Error(result.detail);
    place.replaceChildren(valuesCard(target, result));
    if (about.write) place.append(editCard(target, result, () => showKey(place, target, about)));
    place.append(await replicasCard(result.explain).catch(error => problem(`Replicas unknown: ${error.message}`)));
  } catch (error) {
    place.replaceChildren(empty('The key cannot be read', error.message));
  }
}
