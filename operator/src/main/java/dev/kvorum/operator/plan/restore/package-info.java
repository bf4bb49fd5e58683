/** Plans the founding of a cluster from a backup. Pure. */
@NullMarked
package dev.kvorum.operator.plan.restore;

import org.jspecify.annotations.NullMarked;
