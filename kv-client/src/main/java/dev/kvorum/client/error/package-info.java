/** How a request fails: with a stable code, and an outcome that says whether it may have had an effect. */
@NullMarked
package dev.kvorum.client.error;

import org.jspecify.annotations.NullMarked;
