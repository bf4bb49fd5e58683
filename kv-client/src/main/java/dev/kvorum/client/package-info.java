/**
 * The Java client. Applications begin at {@link dev.kvorum.client.KvorumClient}, and use only this package and
 * {@code error}. The classes here turn method calls into requests, {@code route} chooses the node, and {@code wire}
 * talks to it.
 */
@NullMarked
package dev.kvorum.client;

import org.jspecify.annotations.NullMarked;
