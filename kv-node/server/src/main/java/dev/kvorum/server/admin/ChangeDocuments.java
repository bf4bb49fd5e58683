package dev.kvorum.server.admin;

import dev.kvorum.core.authority.command.ClusterSetting;
import dev.kvorum.core.authority.state.AuthorityState;
import dev.kvorum.core.authority.state.NodeEntry;
import dev.kvorum.core.authority.state.ShardState;
import dev.kvorum.core.ring.change.Move;
import dev.kvorum.core.ring.change.RingChange;
import dev.kvorum.core.ring.change.RingTarget;
import dev.kvorum.core.ring.change.Weights;
import dev.kvorum.server.door.MoveCost;
import dev.kvorum.server.json.JsonText;
import java.util.List;

/** Writes the JSON that describes ring changes: the running change and the past ones. */
record ChangeDocuments(AuthorityState state) {

    byte[] history() {
        JsonText json = new JsonText().beginObject().name("changes").beginArray();
        state.history()
                .changes()
                .forEach(change -> change(change, json.beginObject()).endObject());
        return json.endArray().endObject().toBytes();
    }

    /** Appends the fields of {@code /admin/v1/transitions} that are about the whole cluster. */
    void transitions(MoveCost cost, JsonText json) {
        nodes(state.owners(), json.field("epoch", state.epoch()).name("owners"));
        json.name("settings").beginObject();
        for (ClusterSetting setting : ClusterSetting.values()) {
            json.field(setting.word(), state.setting(setting));
        }
        running(cost, json.endObject().name("change"));
        RingDocument.ids(
                "silent",
                state.history().running() == null ? List.of() : state.history().silent(),
                json);
        json.name("moves").beginArray();
        for (ShardState shard : state.shards()) {
            Move move = shard.row().move();
            if (move != null) {
                move(move, json.beginObject().field("shard", shard.shard()));
                RingDocument.ids("awaited", shard.awaited(), json);
                json.endObject();
            }
        }
        json.endArray();
    }

    static JsonText move(Move move, JsonText json) {
        return json.field("from", move.source().toString())
                .field("to", move.target().toString())
                .field("stage", move.stage().word());
    }

    private void running(MoveCost cost, JsonText json) {
        RingChange running = state.history().running();
        if (running == null) {
            json.raw("null");
            return;
        }
        RingTarget target = state.history().target();
        int left = target.movesFrom(state.rows());
        change(running, json.beginObject()).field("movesLeft", left).field("bytesLeft", left * cost.shardBytes());
        json.field("secondsLeft", cost.seconds(target.mostMovesOfANode(state.rows())));
        RingDocument.ids("yielding", state.history().yielding(), json);
        json.endObject();
    }

    private JsonText change(RingChange change, JsonText json) {
        json.field("id", change.id()).field("state", change.state().word()).field("askedAtMs", change.askedAtMs());
        nodes(change.to(), json.name("nodes"));
        return json.field("moves", change.moves());
    }

    /**
     * Appends the nodes with their weights. Name and zone are null for a node that was removed so long ago that the
     * cluster keeps no record of it.
     */
    private void nodes(Weights nodes, JsonText json) {
        json.beginArray();
        nodes.byNode().forEach((id, weight) -> {
            NodeEntry entry = state.node(id);
            json.beginObject().field("id", id.toString());
            json.field("name", entry == null ? null : entry.node().name());
            json.field("zone", entry == null ? null : entry.node().zone());
            json.field("weight", weight).endObject();
        });
        json.endArray();
    }
}
