/**
 * The stored form of collections: one counted B+tree for each key, whose pages are hidden keys of the same slot. Each
 * page is named by exactly one link, so a page whose link has gone can be deleted. See {@code
 * docs/internals/collections.md}. Imports only {@code redis}, {@code version} and {@code wire}.
 */
@NullMarked
package dev.kvorum.core.redis.tree;

import org.jspecify.annotations.NullMarked;
