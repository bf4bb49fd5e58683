/**
 * The configuration of a node: one record for each group of settings, read once at the start from {@code kv-node.yaml}
 * and from {@code KVORUM_*} variables.
 *
 * <p>Each record component is one key. Its {@link dev.kvorum.server.config.Setting} gives type, unit, default and
 * range. Its Javadoc says what it is for, what a larger or smaller value costs, and the formula if there is one. The
 * page {@code docs/reference/configuration.md} is generated from both. A key that is unknown or out of range stops the
 * start with one sentence. Imports {@code server.memory} and {@code core.overload}.
 */
@NullMarked
package dev.kvorum.server.config;

import org.jspecify.annotations.NullMarked;
