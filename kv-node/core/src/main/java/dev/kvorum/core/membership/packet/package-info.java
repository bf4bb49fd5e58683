/**
 * The packets of membership, the values in them, and their binary form, which is the same over UDP and TCP.
 *
 * <p>Names are limited so that a rumour always fits a datagram. Knows nothing of the machine in {@code
 * core.membership}.
 */
@NullMarked
package dev.kvorum.core.membership.packet;

import org.jspecify.annotations.NullMarked;
