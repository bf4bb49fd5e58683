/**
 * Structural schemas (OpenAPI v3 as Kubernetes uses it). The schema of a custom resource comes from its
 * CustomResourceDefinition, that of a built-in kind is derived from the Fabric8 model class. Schemas are used to remove
 * unknown fields, set defaults and validate objects.
 *
 * <p>Source: the Kubernetes documentation of CustomResourceDefinition "structural schemas" and of list and map types.
 * Invariant: a schema is never changed after it was made. Allowed imports: json, Jackson, the Fabric8 model.
 */
@NullMarked
package dev.kvorum.local.schema;

import org.jspecify.annotations.NullMarked;
