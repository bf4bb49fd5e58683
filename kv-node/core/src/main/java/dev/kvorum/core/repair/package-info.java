/**
 * Gets from other replicas the data that this node lacks. Everything that arrives is merged into the local object, so
 * a repair never replaces a newer write.
 */
@NullMarked
package dev.kvorum.core.repair;

import org.jspecify.annotations.NullMarked;
