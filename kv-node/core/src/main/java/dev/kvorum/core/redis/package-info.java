/**
 * What Redis commands are made of. A command is a {@link dev.kvorum.core.redis.Spec}: a pure function from a keyspace
 * and words to an answer. The families of commands are in sub-packages. Imports {@code resp}, {@code request} and
 * {@code version}.
 */
@NullMarked
package dev.kvorum.core.redis;

import org.jspecify.annotations.NullMarked;
