/** Tests of the table files of imports. */
@NullMarked
package dev.kvorum.storage.transfer;

import org.jspecify.annotations.NullMarked;
