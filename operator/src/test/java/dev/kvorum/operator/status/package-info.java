@NullMarked
package dev.kvorum.operator.status;

import org.jspecify.annotations.NullMarked;
