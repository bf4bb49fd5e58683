/**
 * The values of the Redis protocol (RESP) that both requests and commands need: the words of a command, its answer or
 * error, numbers, and libraries of functions. Imports only {@code wire} and {@code version}.
 */
@NullMarked
package dev.kvorum.core.resp;

import org.jspecify.annotations.NullMarked;
