/** Decides when a node's volume is given up, so that the node rebuilds on a new one. Pure, as all of {@code plan}. */
@NullMarked
package dev.kvorum.operator.plan.replace;

import org.jspecify.annotations.NullMarked;
