package dev.kvorum.local.corpus;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Regenerates the expected answers of the KVCluster validation tests. It sends each example spec to the real API server
 * that {@code KVORUM_E2E_KUBECONFIG} names, and writes the errors into the example's file. Run it in the directory
 * {@code local}.
 */
final class Recording {

    private Recording() {}

    static void main() throws IOException, InterruptedException {
        try (RealServer server = new RealServer()) {
            Conversation conversation = new Conversation(server.url());
            for (Path file : Corpus.files()) {
                Files.write(file, recorded(file, conversation));
            }
        }
    }

    private static List<String> recorded(Path file, Conversation conversation) {
        List<String> lines = new ArrayList<>();
        for (String line : Corpus.lines(file)) {
            if (!line.startsWith(Corpus.INDENT)) {
                lines.add(line);
            }
            if (Corpus.isRow(line)) {
                conversation.answerTo(Corpus.parse(line)).forEach(answer -> lines.add(Corpus.INDENT + answer));
            }
        }
        return lines;
    }
}
