/** What the doors and lanes of a node share for scripts: their texts, and the start of the native library. */
@NullMarked
package dev.kvorum.server.script;

import org.jspecify.annotations.NullMarked;
