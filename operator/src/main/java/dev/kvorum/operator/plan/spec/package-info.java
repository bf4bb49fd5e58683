/**
 * What the spec means for a cluster that may already hold data: whether it is valid, which spec is followed, whose data
 * the volumes hold, and the buckets and levels that result. Pure, as all of {@code plan}.
 */
@NullMarked
package dev.kvorum.operator.plan.spec;

import org.jspecify.annotations.NullMarked;
