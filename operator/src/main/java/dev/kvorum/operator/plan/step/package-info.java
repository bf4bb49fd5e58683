/** What a plan is made of: steps, their actions, and the findings and reasons for the status. All are values. */
@NullMarked
package dev.kvorum.operator.plan.step;

import org.jspecify.annotations.NullMarked;
