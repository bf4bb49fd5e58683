/** Finds the nodes of a cluster, through Kubernetes or by address, and sends them requests. */
@NullMarked
package dev.kvorum.cli.connection;

import org.jspecify.annotations.NullMarked;
