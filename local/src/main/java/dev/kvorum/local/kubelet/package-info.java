/**
 * Runs pods as processes of this computer. Each process has a loopback address of its own, directories as volumes, and
 * the environment, probes, restarts and graceful end that the manifest asks for.
 *
 * <p>Invariants: at most one process runs for each pod name, so two processes never share a volume. A process ends when
 * its pod is deleted or the stand-in (our local replacement for Kubernetes) stops. Allowed imports: json, objects,
 * api.ContainerLogs, Jackson.
 */
@NullMarked
package dev.kvorum.local.kubelet;

import org.jspecify.annotations.NullMarked;
