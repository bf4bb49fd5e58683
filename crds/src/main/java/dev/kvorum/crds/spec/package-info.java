/**
 * The desired state of a cluster, {@code KVCluster.spec}, with one immutable record for each block of the YAML
 * document.
 *
 * <p>Invariant: a record made from an empty document has the same defaults as the API server fills in. So the code that
 * reads a spec never has to handle a missing default. A field is {@code @Nullable} only if leaving it out has a meaning
 * of its own, such as an image that the operator then chooses. May import {@code backup} and Fabric8's model.
 */
@NullMarked
package dev.kvorum.crds.spec;

import org.jspecify.annotations.NullMarked;
