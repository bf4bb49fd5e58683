/**
 * Builds the images {@code kvorum/kv-node} and {@code kvorum/operator} as tar files in the format of Docker, without a
 * container runtime. An image, for amd64 or arm64, contains Debian's C library, a reduced Java runtime, the program's
 * jars, and an archive of its classes that shortens its start.
 *
 * <p>Invariants: the same inputs (jars, and the packages that Debian offers) give the same bytes. The user of an image
 * owns only the directories to which it may write. No file can be written by everyone or changes the user who runs it
 * (setuid). Nothing is unpacked at start.
 *
 * <p>Depends only on the JDK, and on jib with its libraries. It takes the programs as their builds left them.
 */
@NullMarked
package dev.kvorum.images;

import org.jspecify.annotations.NullMarked;
