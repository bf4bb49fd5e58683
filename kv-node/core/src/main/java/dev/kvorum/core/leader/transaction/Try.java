package dev.kvorum.core.leader.transaction;

import dev.kvorum.core.request.AttemptId;

/** One attempt of a convoy, on keys or on a whole database. */
interface Try {

    AttemptId id();

    void begin();

    /** Frees its locks and intents, and ignores all further replies. */
    void abort();
}
