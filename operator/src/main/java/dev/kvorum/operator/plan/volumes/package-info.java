/** Growing volumes, and giving StatefulSets the new size. Pure, as all of {@code plan}. */
@NullMarked
package dev.kvorum.operator.plan.volumes;

import org.jspecify.annotations.NullMarked;
