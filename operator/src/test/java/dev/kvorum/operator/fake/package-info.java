/**
 * Fakes Kubernetes and the nodes in memory, on one thread and without a real clock. Tests run whole passes on it, and
 * crash the operator in between.
 */
@NullMarked
package dev.kvorum.operator.fake;

import org.jspecify.annotations.NullMarked;
