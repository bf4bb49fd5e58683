package dev.kvorum.sim.leader;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kvorum.core.command.Upload;
import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.Condition;
import dev.kvorum.core.request.Expiry;
import dev.kvorum.core.request.Operation;
import dev.kvorum.core.request.Uploaded;
import dev.kvorum.core.resp.Answer;
import dev.kvorum.core.resp.Words;
import dev.kvorum.core.version.Kind;
import dev.kvorum.sim.engine.Action;
import dev.kvorum.sim.engine.Dice;
import dev.kvorum.sim.engine.Violation;
import java.util.Arrays;
import java.util.List;

/**
 * Clients that upload strings in small chunks to one key, and read it chunk by chunk meanwhile (L10). Each string
 * repeats its own number, and has a length that follows from it. Some uploads stall or are given up.
 */
final class StringClients {

    private static final String KEY = "{q}text";
    private static final int CHUNK_BYTES = 64;
    private static final int ANCHOR_MS = 1_500;

    private final Exchanges exchanges;
    private final Dice dice;
    private int uploads;

    StringClients(Exchanges exchanges, Dice dice) {
        this.exchanges = exchanges;
        this.dice = dice;
    }

    void begin() {
        later(this::upload);
        later(this::upload);
        later(this::read);
    }

    private void later(Action step) {
        exchanges.later(dice.between(0L, dice.chance(50) ? 3_000_000L : 60_000L), step);
    }

    private static byte[] content(int number) {
        return (number + ";").repeat(50 + number % 7 * 5).getBytes(UTF_8);
    }

    private void upload() {
        int number = uploads++;
        var value = new Uploaded(number + 1L, content(number).length, CHUNK_BYTES, number);
        send(new Upload(exchanges.key().beside(KEY.getBytes(UTF_8)), value, ANCHOR_MS), 0);
    }

    private void send(Upload upload, int chunk) {
        byte[] content = content(upload.value().checksum());
        if (chunk == upload.value().chunks()) {
            var put = new Operation.Put(Kind.CHUNKED, "", upload.value().toBytes(), Expiry.NEVER, Condition.NONE);
            exchanges.put(upload.key(), put, () -> abandon(upload));
            return;
        }
        byte[] part =
                Arrays.copyOfRange(content, chunk * CHUNK_BYTES, Math.min(content.length, (chunk + 1) * CHUNK_BYTES));
        exchanges.submit(upload.anchor(), upload.write(chunk, List.of(part)), reply -> {
            if (reply instanceof ClientReply.Ran ran) {
                later(ran.end() == ClientReply.Ran.End.DONE ? () -> send(upload, chunk + 1) : this::upload);
            } else {
                later(chunk > 0 && dice.chance(800) ? () -> send(upload, chunk) : () -> abandon(upload));
            }
        });
    }

    /** A node that crashes tells nobody. */
    private void abandon(Upload upload) {
        if (dice.chance(500)) {
            exchanges.submit(upload.anchor(), Upload.abandon(), _ -> {});
        }
        later(this::upload);
    }

    private void read() {
        exchanges.send(List.of(Words.of(dice.chance(900) ? "GET" : "DEL", KEY)), answers -> {
            if (answers.getFirst() instanceof Answer.Bulk(byte[] bytes)) {
                int number = Integer.parseInt(new String(bytes, UTF_8).split(";", 2)[0]);
                Violation.unless(Arrays.equals(bytes, content(number)), "L10: string %d is not whole", number);
            }
            later(this::read);
        });
    }
}
