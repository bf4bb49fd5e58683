/** The commands that change a cluster. Under the operator they write resources or annotations. */
@NullMarked
package dev.kvorum.cli.manage;

import org.jspecify.annotations.NullMarked;
