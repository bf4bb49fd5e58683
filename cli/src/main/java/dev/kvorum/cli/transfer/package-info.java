/** One run of an import or export, with its counts and the place from which it can resume. */
@NullMarked
package dev.kvorum.cli.transfer;

import org.jspecify.annotations.NullMarked;
