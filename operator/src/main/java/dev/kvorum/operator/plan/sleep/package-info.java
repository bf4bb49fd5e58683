/** A cluster without pods, as {@code spec.asleep} asks for. Pure, as all of {@code plan}. */
@NullMarked
package dev.kvorum.operator.plan.sleep;

import org.jspecify.annotations.NullMarked;
