/**
 * Adds up the counters of all nodes, so that the sums never fall, whichever node is asked. See {@code
 * docs/internals/inquiries.md}.
 */
@NullMarked
package dev.kvorum.core.stats;

import org.jspecify.annotations.NullMarked;
