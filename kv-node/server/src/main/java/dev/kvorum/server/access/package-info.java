/**
 * Who may enter, for all doors and loops of a node: logins, the limits before a login, revocation, rate limits and the
 * audit log. {@link dev.kvorum.server.access.AccessControl} is the entry. The rights of a user are decided in {@code
 * core.access}, and each door words its own refusals. Imports no door.
 */
@NullMarked
package dev.kvorum.server.access;

import org.jspecify.annotations.NullMarked;
