/** The Kubernetes API and tunnels to pods, through kubectl. */
@NullMarked
package dev.kvorum.cli.kube;

import org.jspecify.annotations.NullMarked;
