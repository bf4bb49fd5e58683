@NullMarked
package dev.kvorum.operator.history;

import org.jspecify.annotations.NullMarked;
