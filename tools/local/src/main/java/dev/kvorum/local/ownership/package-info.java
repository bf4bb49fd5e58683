/**
 * Records which client has set which field of an object ({@code metadata.managedFields}), and implements server-side
 * apply, which needs these records.
 *
 * <p>Source: the Kubernetes documentation "Server-Side Apply". Invariants: every field that was ever written has an
 * owner. An apply that changes nothing leaves the object as it is, including all times. Allowed imports: json, schema,
 * Jackson.
 */
@NullMarked
package dev.kvorum.local.ownership;

import org.jspecify.annotations.NullMarked;
