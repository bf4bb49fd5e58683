/**
 * The resource types that the API serves: built-in ones from a table, and custom ones from CustomResourceDefinitions.
 *
 * <p>Invariant: a resource type is immutable; a changed definition replaces it as a whole. If a definition has several
 * versions, only the storage version is served. Allowed imports: json, schema, cel, the Fabric8 model.
 */
@NullMarked
package dev.kvorum.local.resources;

import org.jspecify.annotations.NullMarked;
