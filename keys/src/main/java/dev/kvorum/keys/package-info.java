/**
 * The keys directory, which the operator or the command writes and nodes read. Two types need more than the JDK, and
 * whoever uses them must bring the library: {@code Issuer} needs Bouncy Castle, and {@code YamlField} SnakeYAML Engine.
 */
@NullMarked
package dev.kvorum.keys;

import org.jspecify.annotations.NullMarked;
