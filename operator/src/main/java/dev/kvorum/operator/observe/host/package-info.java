/** What the operator knows of Kubernetes Nodes, as values. Imports nothing else of the operator. */
@NullMarked
package dev.kvorum.operator.observe.host;

import org.jspecify.annotations.NullMarked;
