/**
 * Speaks RESP to Redis and Kvorum alike. Import and export use it because HTTP takes neither a moment of expiry nor a
 * large collection.
 */
@NullMarked
package dev.kvorum.cli.resp;

import org.jspecify.annotations.NullMarked;
