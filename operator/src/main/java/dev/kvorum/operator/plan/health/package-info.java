/**
 * What the nodes' reports say about a cluster: who replicates with whom, how many copies each shard has, and whether a
 * node can be spared. Pure, as all of {@code plan}.
 */
@NullMarked
package dev.kvorum.operator.plan.health;

import org.jspecify.annotations.NullMarked;
