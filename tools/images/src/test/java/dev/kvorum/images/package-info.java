/**
 * Tests of the code that builds the container images. The finished images are inspected in module {@code e2e}, because
 * building one takes half a minute.
 */
@NullMarked
package dev.kvorum.images;

import org.jspecify.annotations.NullMarked;
