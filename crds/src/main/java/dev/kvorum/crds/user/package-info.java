/** The spec and the status of a KVUser, as immutable records. May import {@code status} and Fabric8. */
@NullMarked
package dev.kvorum.crds.user;

import org.jspecify.annotations.NullMarked;
