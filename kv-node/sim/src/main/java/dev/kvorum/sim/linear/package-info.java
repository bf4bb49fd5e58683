/**
 * Checks that a history of requests is linearizable. It uses only what clients saw, so the simulator and the
 * end-to-end tests share it. Imports nothing of Kvorum.
 */
@NullMarked
package dev.kvorum.sim.linear;

import org.jspecify.annotations.NullMarked;
