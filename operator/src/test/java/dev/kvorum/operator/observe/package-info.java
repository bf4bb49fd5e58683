/** Tests how the operator polls nodes. */
@NullMarked
package dev.kvorum.operator.observe;

import org.jspecify.annotations.NullMarked;
