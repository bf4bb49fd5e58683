/**
 * A model checker for the move of one replica of a shard to another node. It tries every order of the move's steps,
 * while a client writes and a node may lose its volume.
 */
@NullMarked
package dev.kvorum.sim.move;

import org.jspecify.annotations.NullMarked;
