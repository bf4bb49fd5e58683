/**
 * The keys directory, which the operator or the command writes and nodes read. Only {@code Issuer} needs more than the
 * JDK, so whoever uses it must bring Bouncy Castle.
 */
@NullMarked
package dev.kvorum.keys;

import org.jspecify.annotations.NullMarked;
