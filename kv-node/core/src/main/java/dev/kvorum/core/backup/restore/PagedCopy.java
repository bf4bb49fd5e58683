package dev.kvorum.core.backup.restore;

import dev.kvorum.core.backup.catalogue.BackupFailure;
import dev.kvorum.core.backup.catalogue.BackupFailure.Code;
import dev.kvorum.core.command.Orphans;
import dev.kvorum.core.command.Programs;
import dev.kvorum.core.redis.tree.PageId;
import dev.kvorum.core.redis.tree.PagedTree;
import dev.kvorum.core.redis.tree.StoredPages;
import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.Condition;
import dev.kvorum.core.request.Expiry;
import dev.kvorum.core.request.Operation;
import dev.kvorum.core.request.Operation.Program;
import dev.kvorum.core.request.Operation.Put;
import dev.kvorum.core.request.Step;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.version.Kind;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/**
 * Writes a paged collection of any size into a leader bucket, so that clients see all of it or nothing. Its pages get
 * new ids, because the original may still exist. They are written from the top down, below an {@link Orphans#anchor}.
 * The last program deletes the anchor and writes the key.
 */
public final class PagedCopy {

    private static final int PROGRAM_BYTES = 256 << 10;
    private static final int PROGRAM_PAGES = 256;
    private static final Expiry ANCHOR_LIFE = new Expiry.After(Programs.RECEIPT_MS);

    private final Key key;
    private final Key anchor;
    private final Put root;
    private final Function<PageId, byte[]> pages;
    private final long random;
    private final ArrayDeque<PageId> due;
    private boolean isAnchored;

    /**
     * Prepares one attempt.
     *
     * @param random differs from attempt to attempt
     */
    public PagedCopy(Key key, Put put, Function<PageId, byte[]> pages, long random) {
        this.key = key;
        this.anchor = Orphans.anchor(key, random);
        this.pages = pages;
        this.random = random;
        this.due = new ArrayDeque<>(PagedTree.linksOf(put.value()));
        byte[] value = StoredPages.relinked(put.value(), id -> id.renamed(random));
        this.root = new Put(put.kind(), put.contentType(), value, put.expiry(), put.condition());
    }

    /**
     * Sends all programs.
     *
     * @param home runs a program exactly once, as a request for its first key
     */
    public RestoreCounts run(Function<Program, ClientReply> home) {
        while (true) {
            List<Step> steps = nextPages();
            // A key that expires on its way is stored as a deletion, and would leave pages without a link.
            boolean isLast = due.isEmpty() && (isAnchored || root.expiry() instanceof Expiry.Never);
            steps.addAll(0, isLast ? ending() : holding());
            ClientReply reply = home.apply(program(steps));
            if (!(reply instanceof ClientReply.Ran ran)) {
                return abandon(RestoreCounts.of(key, reply), home);
            } else if (ran.failedStep() == 0) {
                throw new BackupFailure(Code.WRITES_FAILED, "writing a large collection stalled for too long");
            } else if (ran.end() != ClientReply.Ran.End.DONE) {
                return abandon(RestoreCounts.ofDifferent(key), home);
            } else if (isLast) {
                return RestoreCounts.WRITTEN;
            }
            isAnchored = true;
            if (isToBeKept(ran.steps().get(1))) {
                return abandon(RestoreCounts.ofDifferent(key), home);
            }
        }
    }

    private List<Step> nextPages() {
        List<Step> steps = new ArrayList<>();
        int bytes = 0;
        while (!due.isEmpty() && bytes < PROGRAM_BYTES && steps.size() < PROGRAM_PAGES) {
            PageId id = due.pop();
            byte[] page = pages.apply(id);
            PagedTree.linksOf(page).forEach(due::push);
            byte[] copy = StoredPages.relinked(page, below -> below.renamed(random));
            steps.add(new Step(
                    key.hidden(id.renamed(random).name()), new Put(Kind.LIST, "", copy, Expiry.NEVER, Condition.NONE)));
            bytes += page.length;
        }
        return steps;
    }

    private List<Step> holding() {
        byte[] link = PagedTree.linking(PagedTree.linksOf(root.value()));
        return List.of(
                new Step(anchor, new Put(Kind.LIST, "", link, ANCHOR_LIFE, stillAnchored())),
                new Step(key, new Operation.Read()));
    }

    private List<Step> ending() {
        return List.of(new Step(anchor, new Operation.Delete(stillAnchored())), new Step(key, root));
    }

    private Condition stillAnchored() {
        return isAnchored ? new Condition.Present() : Condition.NONE;
    }

    private boolean isToBeKept(ClientReply read) {
        return root.condition() instanceof Condition.Absent
                && read instanceof ClientReply.Value value
                && value.object().newest(value.nowHlcMs()) != null;
    }

    private RestoreCounts abandon(RestoreCounts result, Function<Program, ClientReply> home) {
        if (isAnchored) {
            var _ = home.apply(program(List.of(new Step(anchor, new Operation.Delete(Condition.NONE)))));
        }
        return result;
    }

    private static Program program(List<Step> steps) {
        return new Program(steps, List.of(), Program.OnUnmet.ABORT);
    }
}
