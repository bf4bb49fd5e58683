/**
 * The custom resources KVCluster, KVUser, KVBackup and KVRestore: what is asked for ({@code spec}) and what is there
 * ({@code status}).
 *
 * <p>Each CustomResourceDefinition in the resource directory {@code crds} is generated from these Java types and
 * committed. A test fails if the two differ. Rules that a schema cannot express are written in CEL. The message of each
 * rule names the field, its value and what to do. Source: the Kubernetes CRD reference (structural schemas, validation
 * rules). May import its sub-packages, Fabric8 and nothing else.
 */
@NullMarked
package dev.kvorum.crds;

import org.jspecify.annotations.NullMarked;
