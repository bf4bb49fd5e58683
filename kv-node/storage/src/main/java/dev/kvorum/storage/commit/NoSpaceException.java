package dev.kvorum.storage.commit;

import java.io.IOException;

/** A batch was not written because the file system has no space left. The same commit may be tried again. */
public final class NoSpaceException extends IOException {
    private static final long serialVersionUID = 1L;

    public NoSpaceException(String message, Throwable cause) {
        super(message, cause);
    }
}
