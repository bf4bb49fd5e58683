package dev.kvorum.server.stream;

import dev.kvorum.core.lane.StreamEffect.Pull;
import dev.kvorum.core.lane.StreamInput;
import dev.kvorum.core.lane.StreamInput.Cause;
import dev.kvorum.server.stream.StreamMessage.Chunk;
import dev.kvorum.server.stream.StreamMessage.Confirmed;
import dev.kvorum.server.stream.StreamMessage.Refused;
import dev.kvorum.server.stream.StreamMessage.Request;
import dev.kvorum.storage.rocks.StoredKey;
import dev.kvorum.storage.transfer.ImportStep;
import dev.kvorum.storage.transfer.SlotImport;
import dev.kvorum.storage.transfer.Transfers;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The target's side of one stream: writes what arrives into table files, and keeps them until the lane decides. */
final class Inflow {

    private static final Logger LOG = LoggerFactory.getLogger(Inflow.class);

    final Pull pull;
    private final StreamConnection connection;
    private final Transfers transfers;

    /** The files of a whole stream. Whoever takes them out must close them. */
    private final AtomicReference<@Nullable SlotImport> pulled = new AtomicReference<>();

    private volatile boolean abandoned;

    Inflow(Pull pull, StreamConnection connection, Transfers transfers) {
        this.pull = pull;
        this.connection = connection;
        this.transfers = transfers;
    }

    /** Runs the stream, and blocks until its files are whole. If it throws, they are deleted. */
    StreamInput.Pulled run(Connections connections, Traffic.Direction traffic) throws IOException {
        try (connection) {
            connection.checkOpen();
            if (!transfers.isEmpty(pull.slots())) {
                throw new StreamFailure(Cause.NOT_EMPTY, "the slots hold objects");
            }
            connections.dial(connection, pull.source());
            connection.send(new Request(pull.id(), pull.slots(), pull.epoch(), pull.bytesPerSecond()));
            return fill(transfers.begin(pull.slots()), traffic);
        } finally {
            if (abandoned) {
                discard();
            }
        }
    }

    private StreamInput.Pulled fill(SlotImport files, Traffic.Direction traffic) throws IOException {
        try {
            long horizonMs = receive(files, traffic);
            // This frees the source for its next stream, while the files are synced here.
            connection.close();
            check(files.finish());
            long bytes = files.bytes() - files.keys() * StoredKey.PREFIX_BYTES;
            var whole = new StreamInput.Pulled(pull.id(), horizonMs, files.keys(), bytes);
            pulled.set(files);
            return whole;
        } catch (IOException | RuntimeException | Error failure) {
            files.close();
            throw failure;
        }
    }

    private long receive(SlotImport files, Traffic.Direction traffic) throws IOException {
        StreamMessage message = addInTurn(files, traffic);
        if (message instanceof Confirmed(long horizonMs)) {
            return horizonMs;
        }
        throw message instanceof Refused
                ? new StreamFailure(Cause.REFUSED, "the source has refused it")
                : connection.unexpected(message);
    }

    /** Writes the chunks into the files, and returns the message that follows them. */
    private StreamMessage addInTurn(SlotImport files, Traffic.Direction traffic) throws IOException {
        connection.awaitMessage();
        try (Turns.Turn turn = traffic.turns.ask()) {
            connection.restUntil(turn);
            StreamMessage message = connection.receive();
            for (; message instanceof Chunk chunk; message = connection.receive()) {
                connection.rest(traffic.spend(pull.slots(), add(chunk, files), pull.bytesPerSecond()));
            }
            return message;
        }
    }

    private int add(Chunk chunk, SlotImport files) throws IOException {
        try {
            for (ByteBuffer part : chunk.bytes().nioBuffers()) {
                check(files.add(part));
            }
            LOG.debug("{} has written a chunk", pull);
            return chunk.bytes().readableBytes();
        } finally {
            connection.release(chunk);
        }
    }

    /** Adds the files to the store. Blocks. */
    StreamInput.Ingested ingest() throws IOException {
        try (SlotImport files = pulled.getAndSet(null)) {
            if (files == null) {
                throw new IOException("it has no files");
            }
            check(files.ingest());
            return new StreamInput.Ingested(pull.id());
        }
    }

    private static void check(ImportStep step) throws IOException {
        switch (step) {
            case ImportStep.Done() -> {}
            case ImportStep.NotEmpty() -> throw new StreamFailure(Cause.NOT_EMPTY, "the slots hold objects");
            case ImportStep.DiskFull() -> throw new StreamFailure(Cause.DISK_FULL, "the disk is full");
            case ImportStep.Malformed(String why) -> throw new IOException(why);
            case ImportStep.Failed(String why) -> throw new IOException(why);
        }
    }

    /** Ends the stream without blocking. Files that are whole already are left to {@link #discard}. */
    void abandon() {
        abandoned = true;
        connection.end("it was abandoned");
    }

    /** Deletes the files of a whole stream. Blocks. */
    void discard() {
        SlotImport files = pulled.getAndSet(null);
        if (files != null) {
            files.close();
        }
    }
}
