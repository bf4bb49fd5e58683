package dev.kvorum.server.stream;

import dev.kvorum.core.lane.StreamInput;
import dev.kvorum.server.stream.StreamMessage.Chunk;
import dev.kvorum.server.stream.StreamMessage.Confirmed;
import dev.kvorum.server.stream.StreamMessage.Refused;
import dev.kvorum.server.stream.StreamMessage.Request;
import dev.kvorum.storage.transfer.ExportStep;
import dev.kvorum.storage.transfer.SlotExport;
import dev.kvorum.storage.transfer.Transfers;
import io.netty.buffer.ByteBuf;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** The source's side of one stream: asks the lane, sends the objects, and asks the lane again. */
final class Outflow {

    private final StreamInput.Asked asked;
    private final Request request;
    private final StreamConnection connection;
    private final CompletableFuture<Boolean> mayExport = new CompletableFuture<>();

    /** The last message to the target. */
    private final CompletableFuture<StreamMessage> verdict = new CompletableFuture<>();

    Outflow(StreamInput.Asked asked, Request request, StreamConnection connection) {
        this.asked = asked;
        this.request = request;
        this.connection = connection;
    }

    /** Runs the stream, and blocks until the target has heard its end. */
    void run(Transfers transfers, Traffic.Direction traffic, Consumer<StreamInput> lane) throws IOException {
        lane.accept(asked);
        if (connection.await(mayExport, "the lane")) {
            sendInTurn(transfers, traffic, lane);
        }
        connection.send(connection.await(verdict, "the lane"));
        connection.awaitEnd();
    }

    private void sendInTurn(Transfers transfers, Traffic.Direction traffic, Consumer<StreamInput> lane)
            throws IOException {
        try (Turns.Turn turn = traffic.turns.ask()) {
            connection.restUntil(turn);
            try (SlotExport export = transfers.export(request.slots())) {
                send(export, traffic);
            }
            if (!verdict.isDone()) {
                lane.accept(new StreamInput.Exported(asked.id()));
            }
        }
    }

    private void send(SlotExport export, Traffic.Direction traffic) throws IOException {
        Chunk chunk = connection.newChunk();
        try {
            while (!verdict.isDone() && fill(chunk.bytes(), export)) {
                long restMs = traffic.spend(request.slots(), chunk.bytes().readableBytes(), request.bytesPerSecond());
                connection.send(chunk);
                connection.rest(restMs);
            }
        } finally {
            connection.release(chunk);
        }
    }

    private static boolean fill(ByteBuf chunk, SlotExport export) throws IOException {
        ByteBuffer room = chunk.nioBuffer(0, chunk.capacity());
        ExportStep step = export.next(room);
        chunk.setIndex(0, room.position());
        return switch (step) {
            case ExportStep.Chunk() -> true;
            case ExportStep.End ignored -> false;
            case ExportStep.Damaged damaged -> throw new IOException(damaged.toString());
            case ExportStep.Closed() -> throw new IOException("the store is closed");
        };
    }

    // ---- what the lane decides, on its loop

    void export() {
        mayExport.complete(true);
    }

    void confirm(long horizonMs) {
        verdict.complete(new Confirmed(horizonMs));
    }

    void abandon() {
        verdict.complete(new Refused());
        mayExport.complete(false);
    }
}
