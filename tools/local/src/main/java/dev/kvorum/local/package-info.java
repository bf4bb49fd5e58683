/**
 * A small replacement for Kubernetes on one computer, called the stand-in, which {@code ./kvorum up} starts. This
 * package holds its entry point.
 *
 * <p>Each subpackage may import only those before it in this list: json, wire, schema, cel, resources, store, patch,
 * ownership, objects, tables, api, controllers, kubelet, launch. {@code docs/internals/tools.md} describes how they
 * work together.
 */
@NullMarked
package dev.kvorum.local;

import org.jspecify.annotations.NullMarked;
