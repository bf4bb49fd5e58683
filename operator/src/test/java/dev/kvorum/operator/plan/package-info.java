/** Tests the parts of the operator that plan a pass without any I/O. */
@NullMarked
package dev.kvorum.operator.plan;

import org.jspecify.annotations.NullMarked;
