// The page "Keys": a list of a bucket's keys. Keys are kept as Base64, because they may be any bytes.

import {ask} from './api.js';
import {card, empty, html, link, problem, quiet} from './dom.js';
import {base64Of, plural, readable} from './format.js';
import {showKey} from './key.js';

const KEYS_PER_STEP = 100;

/** A scan for a rare prefix reads the whole bucket, so it goes on only when asked to. */
const PAGES_PER_STEP = 20;

function listing(bucket, prefix, choose) {
  const list = html('div.keys');
  const foot = html('div.head');
  let cursor = '';

  const entry = key => html('button.key', {click: ({target}) => {
    list.querySelector('[aria-current]')?.removeAttribute('aria-current');
    target.setAttribute('aria-current', 'true');
    choose(key);
  }}, readable(key));

  async function scan() {
    const enough = list.children.length + KEYS_PER_STEP;
    for (let pages = 0; cursor != null && pages < PAGES_PER_STEP && list.children.length < enough; pages++) {
      const page = await ask('keys', {bucket, prefix, cursor});
      list.append(...[...page.keys.map(base64Of), ...page.keysBase64 ?? []].map(entry));
      cursor = page.cursor;
    }
    return quiet(`${plural(list.children.length, 'key')} ${cursor == null ? 'in all' : 'so far'}`);
  }

  async function step() {
    foot.replaceChildren(quiet('Scanning …'));
    foot.replaceChildren(await scan().catch(error => problem(error.message)));
    if (cursor != null) foot.append(html('button', {click: step}, 'Load more'));
  }

  step();
  return [list, foot];
}

export async function keysPage(parameters, about) {
  const {buckets} = await ask('buckets');
  if (!buckets.length) return empty('No buckets', 'This user has no permissions on any bucket.');
  const shownBucket = parameters.get('bucket') ?? buckets[0].name;
  const bucket = html('select', {'aria-label': 'Bucket', change: list},
    buckets.map(({name}) => html('option', {selected: name === shownBucket}, name)));
  const prefix = html('input', {
    'aria-label': 'Prefix or key', placeholder: 'Prefix or key', value: parameters.get('prefix'), spellcheck: 'false',
  });
  const found = html('div');
  const detail = html('div');

  function choose(key) {
    history.replaceState(null, '', link('keys', {bucket: bucket.value, prefix: prefix.value, ...key && {key}}));
    const place = html('div.stack');
    detail.replaceChildren(place);
    if (key) showKey(place, {bucket: bucket.value, key}, about);
    else place.append(empty('Choose a key', 'Its values, expiry and replicas show here.'));
  }

  function list(event) {
    event?.preventDefault();
    found.replaceChildren(...listing(bucket.value, prefix.value, choose));
    choose(event ? null : parameters.get('key'));
  }

  if (location.hash.startsWith('#keys')) list();
  return html('div.columns.browser',
    card('key-list', 'Keys', 'in the order of their slots',
      html('form.row', {submit: list}, bucket, prefix, html('button.primary', 'List'),
        html('button', {type: 'button', click: () => choose(base64Of(prefix.value))}, 'Open')),
      found),
    detail);
}
