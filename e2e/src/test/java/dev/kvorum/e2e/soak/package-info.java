/**
 * The applications of the soak test, which check each answer in bounded memory, and the record and page of its figures.
 */
@NullMarked
package dev.kvorum.e2e.soak;

import org.jspecify.annotations.NullMarked;
