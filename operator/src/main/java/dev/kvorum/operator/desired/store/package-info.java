/** How pods mount the volumes that hold backups. May import nothing of the operator. */
@NullMarked
package dev.kvorum.operator.desired.store;

import org.jspecify.annotations.NullMarked;
