/** Tests of the autoscaler's rules, on virtual time. */
@NullMarked
package dev.kvorum.operator.autoscale;

import org.jspecify.annotations.NullMarked;
