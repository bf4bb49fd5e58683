/**
 * Tests the validation of KVClusters on several hundred example specs and updates, each with the recorded answer of a
 * real API server.
 *
 * <p>The examples are among the test resources of module {@code crds}. A real API server, our local one and the
 * operator's own validation must all agree with the recorded answers. So a spec that is accepted locally is also
 * accepted by Kubernetes.
 */
@NullMarked
package dev.kvorum.local.corpus;

import org.jspecify.annotations.NullMarked;
