/**
 * What requests mean, as pure functions from objects to changed objects and a reply: single operations, programs and
 * receipts. A new operation needs its record in {@code Operation}, its bytes in {@code RequestCodec}, and its case in
 * {@code WriteRules}.
 *
 * <p>Imports {@code core.request}, {@code core.version}, {@code core.ring} and {@code core.wire}.
 */
@NullMarked
package dev.kvorum.core.command;

import org.jspecify.annotations.NullMarked;
