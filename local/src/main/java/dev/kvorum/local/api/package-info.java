/**
 * The HTTP API of the stand-in (our local replacement for Kubernetes), as kubectl and other Kubernetes clients expect
 * it: discovery, OpenAPI, objects, watches, tables and subresources.
 *
 * <p>Source: the Kubernetes API concepts. The API uses plain HTTP on the loopback address and knows no users: any
 * program that can reach the loopback address of this computer may use it. Requests with a foreign Host or Origin
 * header, such as those of a web page, are refused. Allowed imports: all but controllers, kubelet, launch.
 */
@NullMarked
package dev.kvorum.local.api;

import org.jspecify.annotations.NullMarked;
