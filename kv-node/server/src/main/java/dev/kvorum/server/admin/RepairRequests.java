package dev.kvorum.server.admin;

import dev.kvorum.core.repair.RepairProgress;
import dev.kvorum.core.ring.Feature;
import dev.kvorum.server.door.ClusterControl;
import dev.kvorum.server.door.Founded;
import dev.kvorum.server.door.RepairControl;
import dev.kvorum.server.json.JsonText;
import dev.kvorum.server.web.Answers;
import io.vertx.core.http.HttpServerRequest;

/** Shows how far a node is with copying and comparing its shards, and starts a full check. */
final class RepairRequests {

    private final ClusterControl control;

    RepairRequests(ClusterControl control) {
        this.control = control;
    }

    void check(HttpServerRequest request, Founded founded) {
        control.repair().check().onComplete(begun -> show(request, founded));
    }

    void show(HttpServerRequest request, Founded founded) {
        RepairControl repair = control.repair();
        RepairProgress.Comparing comparing = repair.progress().comparing();
        JsonText json = new JsonText().beginObject();
        json.field(
                "antiEntropy",
                founded.state().features().contains(Feature.ANTI_ENTROPY) ? "on" : "awaits_feature_level");
        json.field("comparisons", comparing.comparisons());
        json.field("differingSlots", comparing.differingSlots());
        json.field("oldestDifferenceMs", comparing.oldestMs());
        json.field("repairedKeys", repair.repairedKeys());
        json.field("uncheckedSlots", comparing.uncheckedSlots());
        Answers.json(request, json.endObject().toBytes());
    }

    void showTransitions(HttpServerRequest request) {
        RepairProgress.Copying copying = control.repair().progress().copying();
        JsonText json = new JsonText().beginObject().name("copying").beginObject();
        json.field("shardsDone", copying.shardsDone());
        json.field("shardsLeft", copying.shardsLeft());
        json.field("keys", copying.keys());
        json.field("bytes", copying.bytes());
        json.field("bytesPerSecond", copying.bytesPerSecond());
        copying.secondsLeft().ifPresent(seconds -> json.field("secondsLeft", seconds));
        Answers.json(request, json.endObject().endObject().toBytes());
    }
}
