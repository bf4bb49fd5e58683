/**
 * {@code CLIENT}: names, lists and closes the connections of a user.
 */
@NullMarked
package dev.kvorum.server.resp.tools.clients;

import org.jspecify.annotations.NullMarked;
