/** One node's share of the change log. {@code docs/internals/change-log.md} has the protocol. */
@NullMarked
package dev.kvorum.core.node.changelog;

import org.jspecify.annotations.NullMarked;
