/**
 * Asks the other nodes on behalf of a client, and lets clients with the same question share the answers.
 */
@NullMarked
package dev.kvorum.server.resp.tools.inquiry;

import org.jspecify.annotations.NullMarked;
