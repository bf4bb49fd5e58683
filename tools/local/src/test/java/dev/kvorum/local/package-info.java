/** Tests the stand-in, our small replacement for Kubernetes, as a whole with the real kubectl. */
@NullMarked
package dev.kvorum.local;

import org.jspecify.annotations.NullMarked;
