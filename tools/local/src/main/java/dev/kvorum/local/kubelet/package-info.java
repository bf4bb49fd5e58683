/**
 * A replacement for the kubelet that runs pods as plain processes on this computer. Each process has a loopback address
 * of its own and directories as volumes. It gets the environment, probes, restarts and graceful shutdown that the
 * manifest asks for.
 *
 * <p>Invariants: at most one process runs for each pod name, so two processes never share a volume. A process ends when
 * its pod is deleted or the local cluster stops. Allowed imports: json, objects, api.ContainerLogs, Jackson.
 */
@NullMarked
package dev.kvorum.local.kubelet;

import org.jspecify.annotations.NullMarked;
