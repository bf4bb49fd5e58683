package dev.kvorum.server.volume;

import dev.kvorum.core.lane.Note;
import dev.kvorum.core.lane.Standing;
import dev.kvorum.server.config.Memory;
import dev.kvorum.server.config.ServerConfig;
import dev.kvorum.server.config.SetUpException;
import dev.kvorum.server.thread.Workers;
import dev.kvorum.storage.NodeStorage;
import dev.kvorum.storage.Recovery;
import dev.kvorum.storage.Retirement;
import dev.kvorum.storage.StoreNotes;
import dev.kvorum.storage.rocks.StorageConfig;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Opens the store of a node. If the store is damaged or has lost acknowledged writes, it is moved aside, and an empty
 * one is opened in its place.
 */
public final class StoreOpening {

    private static final Logger LOG = LoggerFactory.getLogger(StoreOpening.class);
    private static final int AGAIN_MS = 1_000;

    private final Vertx vertx;
    private final StorageConfig store;
    private final Consumer<String> waits;
    private final boolean hasKeys;

    /**
     * A store that has just been opened.
     *
     * @param standing whether this node votes at once, or must first merge, because a host crash may have lost unsynced
     *     writes
     * @param horizons the shards' horizons, and the marks of strays
     */
    public record Opened(NodeStorage storage, Standing standing, List<Note> horizons) {}

    /**
     * Prepares to open the store in the configured data directory.
     *
     * @param waits called with the reason each time the store cannot be opened yet
     */
    public StoreOpening(Vertx vertx, ServerConfig config, Consumer<String> waits) {
        this.vertx = vertx;
        this.waits = waits;
        this.hasKeys = config.doors().keyring().hasDirectory();
        Memory memory = Memory.ofThisProcess();
        this.store = StorageConfig.of(config.node().dataDir(), config.node().name())
                .with(new StorageConfig.Memory(
                        config.store().blockCacheBytes(), memory.memtableBytes(), memory.writeQueueBytes()));
    }

    /**
     * Completes when the store is open. While the disk is full or does not answer, tries again every second. Fails with
     * a {@link SetUpException} if a person has to change something.
     */
    public Future<Opened> open() {
        return Workers.call(vertx, this::openUnlessClosed).compose(this::judge);
    }

    private Recovery openUnlessClosed() throws IOException {
        if (!hasKeys) {
            new ClosedMark(store.dataDir()).requireAbsent();
        }
        return NodeStorage.open(store);
    }

    private Future<Opened> judge(Recovery recovery) {
        LOG.info("store: {}", recovery.getClass().getSimpleName());
        return switch (recovery) {
            case Recovery.Fresh(NodeStorage opened) -> unlessRetired(opened, Standing.VOTING);
            case Recovery.Clean(NodeStorage opened) -> unlessRetired(opened, Standing.VOTING);
            case Recovery.AfterKernelRestart(NodeStorage opened, long reached, long synced) ->
                unlessRetired(opened, Standing.MERGING);
            case Recovery.Amnesia amnesia -> {
                LOG.error(
                        "{}: the data on this volume cannot be trusted; they are set aside, and"
                                + " the node rebuilds from other replicas under a new volume id",
                        amnesia.damage());
                yield Workers.call(vertx, () -> NodeStorage.openAnew(store, amnesia))
                        .compose(this::judge);
            }
            case Recovery.Refused(String why) -> Future.failedFuture(new SetUpException(why));
            case Recovery.Unavailable(String why) -> {
                LOG.warn("the store cannot be opened now: {}", why);
                waits.accept(why);
                Promise<Opened> later = Promise.promise();
                vertx.setTimer(AGAIN_MS, due -> open().onComplete(later));
                yield later.future();
            }
        };
    }

    /**
     * Reads the shards' horizons. The node must not serve without them, or it could accept an old value again whose
     * tombstone is gone.
     */
    private Future<Opened> withHorizons(NodeStorage opened, Standing standing) {
        return Workers.call(vertx, () -> new Opened(opened, standing, horizons(opened)))
                .recover(failure -> judge(new Recovery.Unavailable(String.valueOf(failure.getMessage()))));
    }

    private Future<Opened> unlessRetired(NodeStorage opened, Standing standing) {
        return Workers.call(vertx, () -> Retirement.isMarked(opened)).compose(retired -> {
            if (!retired) {
                return withHorizons(opened, standing);
            }
            LOG.info(
                    "node {} was retired; this volume begins again as a new node",
                    opened.identity().nodeId());
            return Workers.call(vertx, () -> Retirement.startOver(store, opened))
                    .compose(this::judge);
        });
    }

    private static List<Note> horizons(NodeStorage opened) throws IOException {
        try {
            List<Note> notes = new ArrayList<>();
            for (byte kind : Note.RESTORED) {
                notes.addAll(new StoreNotes(opened).readAll(kind));
            }
            return notes;
        } catch (IOException unreadable) {
            opened.close();
            throw unreadable;
        }
    }
}
