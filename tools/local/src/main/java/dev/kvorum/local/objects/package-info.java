/**
 * Applies the rules of the Kubernetes API to each write before it is stored. They cover names, unknown fields,
 * defaults, validation, generation, field ownership, and deletion with grace periods and finalizers. HTTP clients and
 * the local controllers both write through this package.
 *
 * <p>It follows the Kubernetes API conventions. Invariants: if a write names a resourceVersion, it is refused unless
 * the object is still at this version. A write that changes nothing stores nothing. May import all packages of this
 * module except tables, api, controllers, kubelet and launch.
 */
@NullMarked
package dev.kvorum.local.objects;

import org.jspecify.annotations.NullMarked;
