// The page "Users": who may connect, and with which permissions.

import {ask} from './api.js';
import {badge, card, empty, html, quiet, table} from './dom.js';
import {byText, count, plural, when} from './format.js';

const permission = ({allow, bucket, prefix}) =>
  html('div', `${allow.join(' and ')} in ${bucket}`, prefix ? quiet(`, keys that begin with ${prefix}`) : null);

const authentication = ({hasPassword, certificateName, formerPasswordsEndMs = []}) => [
  hasPassword && html('div', 'password'),
  formerPasswordsEndMs.map(endMs => html('div.quiet', 'an old password expires ', when(endMs))),
  certificateName ? html('div', `certificate ${certificateName}`) : null,
];

const userRow = user => [
  html('strong', user.name),
  user.rights?.length ? user.rights.map(permission) : quiet('none'),
  user.defaultBucket,
  ['View', 'Full'].includes(user.admin) ? badge(user.admin, user.admin === 'Full' ? 'warn' : '') : '–',
  authentication(user),
  user.requestsPerSecondPerNode ? count(user.requestsPerSecondPerNode) : 'no limit',
];

export async function usersPage() {
  const {users = []} = await ask('users');
  if (!users.length) return empty('No users', 'kvorum user create adds one.');
  return card('users', 'Users', plural(users.length, 'user'),
    table(['User', 'Permissions', 'Default bucket', 'Admin role', 'Authentication', '>Requests/s per node'],
      users.toSorted((a, b) => byText(a.name, b.name)).map(userRow)));
}
