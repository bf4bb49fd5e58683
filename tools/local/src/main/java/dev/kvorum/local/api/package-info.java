/**
 * A minimal Kubernetes API server for the local development cluster. It offers what kubectl and other clients expect:
 * discovery, OpenAPI, objects, watches, tables and subresources.
 *
 * <p>It follows the page "API concepts" of the Kubernetes documentation. It uses plain HTTP on the loopback address
 * without authentication, so any program on this computer may use it. Requests with a foreign Host or Origin header,
 * such as those of a web page, are refused. May import all packages of this module except controllers, kubelet and
 * launch.
 */
@NullMarked
package dev.kvorum.local.api;

import org.jspecify.annotations.NullMarked;
