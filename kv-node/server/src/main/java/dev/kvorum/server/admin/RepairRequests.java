package dev.kvorum.server.admin;

import dev.kvorum.core.repair.RepairProgress;
import dev.kvorum.core.ring.Feature;
import dev.kvorum.server.door.AuthorityControl;
import dev.kvorum.server.door.ClusterControl;
import dev.kvorum.server.door.CurrentRing;
import dev.kvorum.server.door.MoveCost;
import dev.kvorum.server.door.NodeView;
import dev.kvorum.server.door.RepairControl;
import dev.kvorum.server.json.JsonText;
import dev.kvorum.server.web.Answers;
import dev.kvorum.server.web.Guard;
import io.vertx.core.http.HttpServerRequest;

/**
 * Handles the admin requests that show a node's progress with anti-entropy and with copying shards. Also starts a full
 * check.
 */
record RepairRequests(NodeView view, ClusterControl control, AuthorityControl authority) {

    void show(HttpServerRequest request) {
        show(request, StatusRequests.founded(view));
    }

    void check(HttpServerRequest request) {
        CurrentRing founded = StatusRequests.founded(view);
        control.repair().check().onComplete(new Guard(request).handler(begun -> show(request, founded)));
    }

    private void show(HttpServerRequest request, CurrentRing founded) {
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

    void transitions(HttpServerRequest request) {
        if (authority.authority().state().history().running() == null) {
            transitions(request, MoveCost.NONE);
        } else {
            authority
                    .moveCost()
                    .otherwise(MoveCost.NONE)
                    .onSuccess(new Guard(request).handler(cost -> transitions(request, cost)));
        }
    }

    private void transitions(HttpServerRequest request, MoveCost cost) {
        RepairProgress.Copying copying = control.repair().progress().copying();
        JsonText json = new JsonText().beginObject().name("copying").beginObject();
        json.field("shardsDone", copying.shardsDone());
        json.field("shardsLeft", copying.shardsLeft());
        json.field("keys", copying.keys());
        json.field("bytes", copying.bytes());
        json.field("bytesPerSecond", copying.bytesPerSecond());
        copying.secondsLeft().ifPresent(seconds -> json.field("secondsLeft", seconds));
        new ChangeDocuments(authority.authority().state()).transitions(cost, json.endObject());
        Answers.json(request, json.endObject().toBytes());
    }
}
