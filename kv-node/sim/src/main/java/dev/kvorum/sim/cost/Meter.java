package dev.kvorum.sim.cost;

import dev.kvorum.core.lane.LeaderMessage;
import dev.kvorum.core.lane.Note;
import dev.kvorum.core.lane.ReplicationEffect;
import dev.kvorum.core.lane.ReplicationMessage;
import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.Operation;
import dev.kvorum.core.request.TransactionMessage;
import dev.kvorum.sim.engine.Costs;
import dev.kvorum.sim.world.Node;
import dev.kvorum.sim.world.Witness;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.TreeMap;

/** Counts what all nodes sync, write and send, by type. */
final class Meter implements Witness {

    /** The name of a whole journal's note has only the kind and the shard. */
    private static final int WHOLE_NAME_BYTES = 3;

    private static final class Sum {
        long count;
        long bytes;
    }

    private static final class Sums {
        final TreeMap<String, Sum> byType = new TreeMap<>();
        final Sum all = new Sum();

        void add(String type, long count, long bytes) {
            for (Sum sum : List.of(all, byType.computeIfAbsent(type, _ -> new Sum()))) {
                sum.count += count;
                sum.bytes += bytes;
            }
        }

        List<String> lines(String title, int requests) {
            List<String> lines = new ArrayList<>();
            if (!byType.isEmpty()) {
                lines.add(String.format(Locale.ROOT, "    %-44s %9s %9s", title, "count", "bytes"));
            }
            byType.forEach((type, sum) -> lines.add(String.format(
                    Locale.ROOT,
                    "      %-42s %9.2f %9.0f",
                    type,
                    (double) sum.count / requests,
                    (double) sum.bytes / requests)));
            return lines;
        }
    }

    private Sums messages = new Sums();
    private Sums background = new Sums();
    private Sums records = new Sums();
    private Sums steps = new Sums();
    private long syncs;

    void reset() {
        messages = new Sums();
        background = new Sums();
        records = new Sums();
        steps = new Sums();
        syncs = 0;
    }

    /** Adds the messages that flow without any request to the others. */
    void includeBackground(Costs costs, List<Node> nodes) {
        background.byType.forEach((type, sum) -> messages.add(type, sum.count, sum.bytes));
        for (Node node : nodes) {
            for (Costs.Part part : List.of(Costs.Part.MEMBERSHIP, Costs.Part.AUTHORITY)) {
                Costs.Account account = costs.of(node.index(), part);
                messages.add(part.name().toLowerCase(Locale.ROOT), account.messages, account.bytes);
            }
        }
    }

    /** All that was counted since the last reset, divided among so many requests. */
    Figures figures(String name, Figures.Waits waits, int requests) {
        List<String> byType = new ArrayList<>(messages.lines("messages between nodes", requests));
        byType.addAll(records.lines("records", requests));
        byType.addAll(steps.lines("steps of transactions, also within a node", requests));
        double each = requests;
        var totals = new Figures.Totals(
                syncs / each,
                records.all.count / each,
                records.all.bytes / each,
                messages.all.count / each,
                messages.all.bytes / each);
        return new Figures(name, waits, totals, byType);
    }

    @Override
    public void onBatchSynced() {
        syncs++;
    }

    @Override
    public void onEncoded(ReplicationMessage message, int bytes) {
        boolean isBackground = message instanceof ReplicationMessage.Probe
                || message instanceof ReplicationMessage.ProbeAnswer
                || message instanceof ReplicationMessage.ForBroker
                || message instanceof ReplicationMessage.Comparing
                || message instanceof ReplicationMessage.Sweeping;
        (isBackground ? background : messages).add(typeOf(message), 1, bytes);
    }

    @Override
    public void onRequest(Node node, int slot, TransactionMessage message) {
        steps.add(nameOf(message), 1, message.sizeBytes());
    }

    @Override
    public void onEffect(ReplicationEffect effect) {
        switch (effect) {
            case ReplicationEffect.Store store ->
                records.add(
                        store.object().isAbsent() ? "removal" : store.key().isHidden() ? "hidden object" : "object",
                        1,
                        store.key().bytes().length
                                + store.object().encode().length
                                - (store.keepsValue() ? store.object().valueBytes() : 0));
            case ReplicationEffect.WriteNotes write -> write.notes().forEach(this::add);
            case ReplicationEffect.WriteJournals write -> write.notes().forEach(this::add);
            default -> {}
        }
    }

    private void add(Note note) {
        String type = note.name()[0] != Note.JOURNAL
                ? "note of kind " + note.name()[0]
                : note.name().length == WHOLE_NAME_BYTES ? "whole journal" : "partial round";
        records.add(note.content().length == 0 ? type + ", deleted" : type, 1, note.sizeBytes());
    }

    private static String typeOf(ReplicationMessage message) {
        return nameOf(message)
                + switch (message) {
                    case ReplicationMessage.Forward forward ->
                        " " + typeOf(forward.request().operation());
                    case ReplicationMessage.Forwarded forwarded -> " " + typeOf(forwarded.reply());
                    case LeaderMessage.Unconfirmed unconfirmed -> " " + typeOf(unconfirmed.reply());
                    default -> "";
                };
    }

    private static String typeOf(Operation operation) {
        return nameOf(operation instanceof Operation.Participate step ? step.message() : operation);
    }

    private static String typeOf(ClientReply reply) {
        return nameOf(reply instanceof ClientReply.Participated step ? step.answer() : reply);
    }

    private static String nameOf(Object value) {
        return value instanceof Enum<?> constant
                ? constant.name()
                : value.getClass().getSimpleName();
    }
}
