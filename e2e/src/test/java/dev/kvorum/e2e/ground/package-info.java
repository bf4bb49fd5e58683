/**
 * Provides the Kubernetes cluster on which the end-to-end tests run, called the ground. {@code KVORUM_E2E_GROUND}
 * chooses the stand-in, a real cluster, or K3s in a container. Each test declares with {@code @Needs} what it requires,
 * and is skipped where that is missing.
 */
@NullMarked
package dev.kvorum.e2e.ground;

import org.jspecify.annotations.NullMarked;
