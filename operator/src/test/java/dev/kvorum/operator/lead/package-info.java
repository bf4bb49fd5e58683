/** Tests leader election with a clock that the test controls. */
@NullMarked
package dev.kvorum.operator.lead;

import org.jspecify.annotations.NullMarked;
