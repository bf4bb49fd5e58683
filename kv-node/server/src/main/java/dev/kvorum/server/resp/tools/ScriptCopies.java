package dev.kvorum.server.resp.tools;

import dev.kvorum.core.redis.ScriptTexts;
import dev.kvorum.core.ring.BucketSettings;
import dev.kvorum.core.ring.Feature;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.wire.WireReader;
import dev.kvorum.server.door.CurrentRing;
import dev.kvorum.server.door.NodeView;
import dev.kvorum.server.resp.tools.inquiry.Inquiries;
import dev.kvorum.server.resp.tools.inquiry.Scope;
import dev.kvorum.server.resp.tools.inquiry.Topic;
import dev.kvorum.server.script.TextCache;
import dev.kvorum.server.thread.Clock;
import io.vertx.core.Future;
import java.util.List;

/**
 * Keeps the loaded scripts on all nodes, so that they outlast a crash or a rolling restart. A node sends each new one
 * to the others, and copies theirs when it starts. Runs on the event loop of the inquiries.
 */
final class ScriptCopies {

    private static final int PAGE_BYTES = 128 << 10;
    private static final int RETRY_MS = 500;

    /** A source may have just started too. */
    private static final int SOURCES = 3;

    private final NodeView node;
    private final Inquiries inquiries;
    private long flushedMs = Long.MIN_VALUE;

    ScriptCopies(NodeView node, Inquiries inquiries) {
        this.node = node;
        this.inquiries = inquiries;
        inquiries.serve(Topic.LOAD_SCRIPT, this::onLoad);
        inquiries.serve(Topic.LOADED_SCRIPTS, this::onAsked);
        inquiries.execute(this::copyAll);
    }

    /** A node that misses the script fetches it when a client calls it. */
    Future<Void> send(int bucket, byte[] text) {
        return inquiries
                .ask(
                        inquiries.others(Scope.CLUSTER),
                        Topic.LOAD_SCRIPT,
                        out -> out.putVar(bucket).putBytes(text))
                .mapEmpty();
    }

    /** This node has flushed a bucket's scripts, and the others are doing so. */
    void onFlushed() {
        flushedMs = Clock.nowMs();
    }

    private Future<byte[]> onLoad(WireReader in) {
        take((int) in.getVar(), in.getBytes());
        return Future.succeededFuture(new byte[1]);
    }

    private Future<byte[]> onAsked(WireReader in) {
        List<TextCache.Loaded> page = node.scripts().texts().loadedAfter((int) in.getVar(), in.getText(), PAGE_BYTES);
        return Future.succeededFuture(Inquiries.bytes(out -> {
            out.putVar(page.size());
            page.forEach(each -> out.putVar(each.bucket()).putBytes(each.text()));
        }));
    }

    private void copyAll() {
        CurrentRing founded = node.founded();
        List<NodeId> others = inquiries.others(Scope.CLUSTER);
        if (founded == null || others.isEmpty()) {
            inquiries.after(RETRY_MS, this::copyAll);
        } else if (founded.has(Feature.SHARED_SCRIPTS)
                && founded.buckets().stream().anyMatch(BucketSettings::scripts)) {
            others.stream().limit(SOURCES).forEach(source -> copyAfter(source, 0, ""));
        }
    }

    private void copyAfter(NodeId source, int bucket, String sha) {
        long askedMs = Clock.nowMs();
        inquiries
                .ask(
                        List.of(source),
                        Topic.LOADED_SCRIPTS,
                        out -> out.putVar(bucket).putText(sha))
                .onComplete(done -> {
                    WireReader page = done.succeeded() ? done.result().get(source) : null;
                    // The source may have answered before a flush reached it, and its page would undo that.
                    if (page != null && flushedMs < askedMs - RETRY_MS) {
                        onPage(source, page);
                    } else if (inquiries.others(Scope.CLUSTER).contains(source)) {
                        inquiries.after(RETRY_MS, () -> copyAfter(source, bucket, sha));
                    }
                });
    }

    private void onPage(NodeId source, WireReader page) {
        for (int left = page.getCount(2); left > 0; left--) {
            int bucket = (int) page.getVar();
            String sha = take(bucket, page.getBytes());
            if (left == 1) {
                copyAfter(source, bucket, sha);
            }
        }
    }

    private String take(int bucket, byte[] text) {
        String sha = ScriptTexts.sha(text);
        node.scripts().texts().copy(bucket, sha, text);
        return sha;
    }
}
