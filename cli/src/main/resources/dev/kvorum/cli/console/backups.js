// The page "Backups": the cluster's jobs, and what its backup store holds.

import {ask} from './api.js';
import {badge, bar, card, empty, html, problem, quiet, table, tile, tiles} from './dom.js';
import {count, duration, plural, size, sum, when} from './format.js';

/** A listing costs requests to the backup store, so it is repeated only this often, or when a job has ended. */
const LISTING_MS = 300_000;
const FAILED_LISTING_MS = 15_000;
const BACKUPS_SHOWN = 100;
const TONES = {completed: 'good', running: 'busy', partial: 'warn', failed: 'bad'};
const OVERDUE_MS = 120_000;
const LOG_STATES = {
  starting: ['waiting for the first backup', 'busy'],
  blocked: ['no new points can be written', 'warn'],
  gap: ['a gap; points resume after a backup', 'bad'],
};

let listing = {};

/** The latest listing. Jobs show without waiting for it, because the backup store may hang. */
async function stored(jobs) {
  const ended = jobs.filter(job => job.endedAtMs).map(job => job.id).join();
  if (listing.ended !== ended || performance.now() > listing.untilMs) {
    const next = listing = {...listing, ended, untilMs: Infinity};
    const keep = (found, forMs) => Object.assign(next, found, {untilMs: performance.now() + forMs});
    const read = ask('backups').then(
      ({backups}) => keep({backups, error: null}, LISTING_MS),
      error => keep({backups: null, error}, FAILED_LISTING_MS));
    await Promise.race([read, new Promise(done => setTimeout(done, 1000))]);
  }
  return listing;
}

/** The operator names a job KIND/NAME/UID after its resource, and a scheduled rehearsal after the one before. */
const nameOf = ({name}) =>
  name?.replace(/^kv(?:backup|restore)\/(.*)\/.*/s, '$1').replace(/^scheduled\/.*/s, 'scheduled');

const phase = ({phase}) => badge(phase, TONES[phase]);

/** The age is the node's, because the browser's clock may be off by more than an interval. */
function pointTile({state = 'off', intervalMs, newestPoint, newestPointAgeMs, unbrokenSince} = {}) {
  const title = 'Newest recovery point';
  if (state === 'off') return tile(title, 'Off', 'spec.backup.continuous switches it on');
  const isOverdue = newestPointAgeMs > Math.max(OVERDUE_MS, 3 * intervalMs);
  const [note, tone] = LOG_STATES[state]
    ?? (isOverdue ? ['overdue', 'bad'] : [html('span', 'unbroken since ', when(unbrokenSince)), 'good']);
  const age = newestPoint && html('time', {title: newestPoint}, `${duration(Math.max(0, newestPointAgeMs) / 1000)} ago`);
  return tile(title, age ?? 'None', note, tone);
}

function summary({lastCompleted, lastRehearsal}, {backups}, changeLog) {
  return tiles(
    pointTile(changeLog),
    lastCompleted
      ? tile('Last completed backup', when(lastCompleted.beganAtMs), plural(lastCompleted.keys, 'key'))
      : tile('Last completed backup', 'None', 'kvorum backup now takes one', 'warn'),
    lastRehearsal
      ? tile('Last rehearsal', when(lastRehearsal.endedAtMs), lastRehearsal.phase, TONES[lastRehearsal.phase])
      : tile('Last rehearsal', 'None', 'kvorum backup rehearse runs one'),
    tile('Stored', size(backups && sum(backups, backup => backup.bytes)), backups && plural(backups.length, 'backup')));
}

function jobEntry(job) {
  const isRunning = job.phase === 'running';
  const figures = [nameOf(job), plural(job.keys, 'key'), size(job.bytes), job.note,
    job.secondsLeft != null && `about ${duration(job.secondsLeft)} left`];
  return html(`li.${TONES[job.phase] ?? 'plain'}`,
    html('div.head', html('strong.row', job.kind, phase(job)), quiet(when(job.askedAtMs))),
    html('p.quiet', figures.filter(Boolean).join(' · ')),
    isRunning && bar(job.rangesDone / job.ranges, 'wide'),
    job.cause && problem(job.cause.message));
}

function storeContent({backups, error}) {
  if (error) return problem(error.message);
  if (!backups) return empty('', 'Reading the backup store …');
  if (!backups.length) return empty('No backups', 'The backup store is empty.');
  const newest = backups.slice(-BACKUPS_SHOWN).reverse();
  return [
    table(['Backup', 'Taken', 'Cluster', 'Kind', 'State', '>Objects', '>Size'], newest.map(backup =>
      [html('div.named', {tabindex: 0}, nameOf(backup) || backup.id, html('span.key.quiet', backup.id)),
        when(backup.beganAtMs),
        html('span', {title: backup.clusterId}, backup.clusterName ?? backup.clusterId.slice(0, 8)),
        backup.parent ? quiet('incremental') : 'full', phase(backup),
        count(backup.keys), size(backup.bytes)])),
    backups.length > BACKUPS_SHOWN && html('p.quiet', 'kvorum backup list shows the older ones.'),
  ];
}

export async function backupsPage() {
  const work = await ask('jobs').catch(error => error.status === 404 ? null : Promise.reject(error));
  if (!work) return empty('No backups', 'The node that answered runs a release without them.');
  const [store, {changeLog}] = await Promise.all([stored(work.jobs), ask('node')]);
  if (store.error?.code === 'no_backup_store' && !work.jobs.length) {
    return empty('No backups', 'This cluster has no backup store. With the operator, set spec.backup.store.');
  }
  return [
    summary(work, store, changeLog),
    changeLog?.problem && problem(`Change log: ${changeLog.problem.message}`),
    html('div.columns.browser',
      card('jobs', 'Jobs', 'newest first', work.jobs.length
        ? html('ol.timeline', work.jobs.toReversed().map(jobEntry))
        : empty('No jobs yet', 'Backups, rehearsals and restores show here.')),
      card('stored', 'In the backup store', 'newest first; choose a name to see its id', storeContent(store))),
  ];
}
