/**
 * Decides the next state of a cluster's keys, and the condition {@code Secure}. Start at {@code KeysPlan}. Nothing here
 * does I/O. The bytes of new keys are random, and no decision depends on them.
 */
@NullMarked
package dev.kvorum.operator.plan.keys;

import org.jspecify.annotations.NullMarked;
