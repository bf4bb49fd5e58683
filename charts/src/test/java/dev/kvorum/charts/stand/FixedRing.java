package dev.kvorum.charts.stand;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.kvorum.operator.node.LoadOrder;
import dev.kvorum.operator.node.NodeAdmin.Door;
import dev.kvorum.operator.node.PlanReport;
import dev.kvorum.operator.node.RingAdmin;
import dev.kvorum.operator.node.RingOrder;

/** Nodes that report no load, and fail a test that changes their ring. */
final class FixedRing implements RingAdmin {

    private static final String FIXED = "these nodes cannot change their ring";

    @Override
    public JsonNode stats(Door door) {
        return JsonNodeFactory.instance.objectNode();
    }

    @Override
    public boolean isEmpty(Door door, String bucket) {
        return true;
    }

    @Override
    public PlanReport plan(Door door, RingOrder.Change change) {
        throw new AssertionError(FIXED);
    }

    @Override
    public void join(Door member, Door empty) {
        throw new AssertionError(FIXED);
    }

    @Override
    public void load(Door empty, LoadOrder order) {
        throw new AssertionError(FIXED);
    }

    @Override
    public void drain(Door door) {
        throw new AssertionError(FIXED);
    }

    @Override
    public void order(Door door, long session, RingOrder order) {
        throw new AssertionError(FIXED);
    }
}
