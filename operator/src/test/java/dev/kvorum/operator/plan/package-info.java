/** Tests the parts of the operator that plan a reconciliation without any I/O. */
@NullMarked
package dev.kvorum.operator.plan;

import org.jspecify.annotations.NullMarked;
