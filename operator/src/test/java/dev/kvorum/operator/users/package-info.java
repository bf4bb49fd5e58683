/** Tests passes over KVUsers against a fake API server and fake nodes. */
@NullMarked
package dev.kvorum.operator.users;

import org.jspecify.annotations.NullMarked;
