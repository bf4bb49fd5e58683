package dev.kvorum.server.admin;

import dev.kvorum.core.authority.rules.RingPlan;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.RingNode;
import dev.kvorum.core.ring.change.Weights;
import dev.kvorum.server.door.MoveCost;
import dev.kvorum.server.json.JsonText;

/**
 * The JSON answer to a dry run of a ring change: which shard replicas would move between which nodes. Its estimates of
 * bytes and time assume that all shards are equally large.
 */
record PlanDocument(TargetNodes target, RingPlan plan, MoveCost cost) {

    /**
     * Computes which shards would move, and returns that plan as JSON. May take a second, so do not call it on an event
     * loop.
     */
    static byte[] of(TargetNodes target, MoveCost cost) {
        return new PlanDocument(target, RingPlan.of(target.state(), target.weights()), cost).toBytes();
    }

    private byte[] toBytes() {
        JsonText json = new JsonText().beginObject().field("id", plan.id());
        json.field("moves", plan.steps().size());
        json.field("lowerBound", plan.placement().lowerBound());
        json.field("homeMoves", plan.placement().homeMoves());
        json.field("bytes", plan.steps().size() * cost.shardBytes());
        json.field(
                "seconds",
                cost.seconds(plan.target().mostMovesOfANode(target.state().rows())));
        json.field("shardsAtRisk", shardsAtRisk());
        warnings(json);
        json.name("nodes").beginArray();
        target.state().ring().nodes().forEach(node -> node(node, json));
        json.endArray().name("steps").beginArray();
        plan.steps().forEach(step -> step(step, json));
        return json.endArray().endObject().toBytes();
    }

    private long shardsAtRisk() {
        return plan.steps().stream()
                .filter(step ->
                        step.completeReplicas() < target.state().charter().factor())
                .map(RingPlan.Step::shard)
                .distinct()
                .count();
    }

    private void warnings(JsonText json) {
        json.name("warnings").beginArray();
        plan.placement().warnings().forEach(warning -> json.value(warning.message()));
        long zones = zones(target.weights());
        if (zones
                < Math.min(
                        zones(target.state().owners()), target.state().charter().factor())) {
            json.value("the number of zones falls to " + zones + ", so replicas of a shard will share a zone");
        }
        json.endArray();
    }

    private long zones(Weights nodes) {
        return nodes.byNode().keySet().stream()
                .map(id -> target.node(id).zone())
                .distinct()
                .count();
    }

    private void node(RingNode node, JsonText json) {
        NodeId id = node.id();
        long before = target.state().shards().stream()
                .filter(shard -> shard.row().readSet().contains(id))
                .count();
        long in = plan.steps().stream().filter(step -> step.target().equals(id)).count();
        long out =
                plan.steps().stream().filter(step -> step.source().equals(id)).count();
        if (before > 0 || target.weights().has(id)) {
            json.beginObject()
                    .field("id", id.toString())
                    .field("name", node.name())
                    .field("zone", node.zone());
            json.field("shardsBefore", before).field("shardsAfter", before + in - out);
            json.field("bytesIn", in * cost.shardBytes()).field("bytesOut", out * cost.shardBytes());
            json.field("peakBytes", (before + in) * cost.shardBytes()).endObject();
        }
    }

    private static void step(RingPlan.Step step, JsonText json) {
        json.beginObject().field("shard", step.shard());
        json.field("from", step.source().toString()).field("to", step.target().toString());
        json.field("completeReplicas", step.completeReplicas()).endObject();
    }
}
