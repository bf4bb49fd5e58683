/** Tests the operator's client for the nodes' admin API against a local HTTP server. */
@NullMarked
package dev.kvorum.operator.node;

import org.jspecify.annotations.NullMarked;
