/** The places where backups lie, as plain files. Only this package uses the AWS SDK. */
@NullMarked
package dev.kvorum.backup.store;

import org.jspecify.annotations.NullMarked;
