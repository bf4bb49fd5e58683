/** What the operator and the authority tell each other about backups, rehearsals and restores. */
@NullMarked
package dev.kvorum.operator.node.jobs;

import org.jspecify.annotations.NullMarked;
