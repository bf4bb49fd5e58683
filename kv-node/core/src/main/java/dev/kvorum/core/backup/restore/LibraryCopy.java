package dev.kvorum.core.backup.restore;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.kvorum.core.backup.job.Findings;
import dev.kvorum.core.command.StoredLibraries;
import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.Grant;
import dev.kvorum.core.request.Operation;
import dev.kvorum.core.resp.Answer;
import dev.kvorum.core.resp.Library;
import dev.kvorum.core.resp.Words;
import dev.kvorum.core.ring.BucketSettings;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Loads the function libraries of a backup into a bucket with {@code FUNCTION LOAD}, which checks them against those
 * that it has. None is replaced, even if keys are: the application that runs now relies on the code that it has loaded.
 *
 * @param load sends a call to where the target's {@code FUNCTION} commands run, and may repeat it
 * @param read reads the target's {@link StoredLibraries}
 */
public record LibraryCopy(
        BucketSettings target, Function<Operation.Call, ClientReply> load, Function<Operation.Read, ClientReply> read) {

    public RestoreCounts run(List<Library> libraries) {
        return libraries.stream().map(this::copy).reduce(RestoreCounts.NONE, RestoreCounts::plus);
    }

    private RestoreCounts copy(Library library) {
        if (!target.scripts()) {
            return RestoreCounts.ofSkippedLibrary(library.name(), "the bucket has no scripts");
        }
        List<byte[]> words = Stream.of("FUNCTION", "LOAD", library.text())
                .map(word -> word.getBytes(ISO_8859_1))
                .toList();
        ClientReply reply = load.apply(new Operation.Call(new Words(words, 2), List.of(), false, Grant.ALL));
        if (reply instanceof ClientReply.Answered loaded && loaded.answer() instanceof Answer.Bulk) {
            return RestoreCounts.of(Findings.one(Findings.Kind.LIBRARY_LOADED));
        }
        // The same library may be there already, also from an attempt whose reply was lost.
        List<Library> present = read.apply(new Operation.Read()) instanceof ClientReply.Value value
                ? StoredLibraries.in(value.object(), value.nowHlcMs())
                : List.of();
        return present.stream()
                .filter(other -> other.name().equals(library.name()))
                .findFirst()
                .map(other -> other.text().equals(library.text())
                        ? RestoreCounts.NONE
                        : RestoreCounts.ofSkippedLibrary(library.name(), "the bucket has other code of this name"))
                .orElseGet(() -> RestoreCounts.ofSkippedLibrary(library.name(), whyRefused(reply)));
    }

    /** The error's own text may quote the user's code. */
    private static String whyRefused(ClientReply reply) {
        if (reply instanceof ClientReply.Answered(Answer.Failure(String line), var _, var _, var _, var _)
                && line.endsWith(" already exists")) {
            return "another library has one of its functions";
        }
        return reply instanceof ClientReply.Failed failed ? failed.code().word() : "FUNCTION LOAD refuses it";
    }
}
