package dev.kvorum.client;

import dev.kvorum.client.wire.Fields;
import dev.kvorum.client.wire.Reply;

/**
 * The contexts that the client hands out. Leader buckets ignore contexts, so there one holds just the revision. A
 * further component of {@link Entry} and {@link Written} would break the record patterns of applications.
 */
final class Contexts {

    /** No context of a node has a colon. */
    private static final String REVISION = "revision:";

    private Contexts() {}

    static String of(Fields fields) {
        long revision = fields.number("revision");
        return revision == 0 ? fields.text("context") : REVISION + revision;
    }

    static String of(Reply.Http answer) {
        return answer.revision() == 0 ? answer.header("kvorum-context") : REVISION + answer.revision();
    }

    static long revisionIn(String context) {
        return context.startsWith(REVISION) ? Long.parseLong(context.substring(REVISION.length())) : 0;
    }
}
