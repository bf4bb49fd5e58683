/** How the custom resources name other objects. */
@NullMarked
package dev.kvorum.crds.names;

import org.jspecify.annotations.NullMarked;
