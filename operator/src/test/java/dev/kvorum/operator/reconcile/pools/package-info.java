/** Tests whole passes over clusters with several nodes or pools in a zone. */
@NullMarked
package dev.kvorum.operator.reconcile.pools;

import org.jspecify.annotations.NullMarked;
