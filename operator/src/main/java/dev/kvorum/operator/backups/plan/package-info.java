/**
 * Decides what becomes of KVBackups and KVRestores, what the schedules ask for, and the condition {@code BackedUp}.
 * Nothing here does I/O or keeps anything between passes.
 */
@NullMarked
package dev.kvorum.operator.backups.plan;

import org.jspecify.annotations.NullMarked;
