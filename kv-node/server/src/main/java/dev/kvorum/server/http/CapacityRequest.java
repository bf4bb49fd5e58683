package dev.kvorum.server.http;

import static dev.kvorum.server.http.Figure.CORES;
import static dev.kvorum.server.http.Figure.FACTOR;
import static dev.kvorum.server.http.Figure.KEYS;
import static dev.kvorum.server.http.Figure.KEY_BYTES;
import static dev.kvorum.server.http.Figure.NODES;
import static dev.kvorum.server.http.Figure.OPS;
import static dev.kvorum.server.http.Figure.VALUE_BYTES;
import static dev.kvorum.server.http.Figure.VOLUME;
import static dev.kvorum.server.http.Figure.WRITE_PERCENT;
import static dev.kvorum.server.http.Figure.ZONES;

import dev.kvorum.core.access.AdminRole;
import dev.kvorum.core.access.User;
import dev.kvorum.core.ring.Capacity;
import dev.kvorum.core.ring.Ring;
import dev.kvorum.core.ring.RingNode;
import dev.kvorum.core.ring.Traffic;
import dev.kvorum.server.door.HomeKeys.Answer;
import dev.kvorum.server.door.NodeView;
import dev.kvorum.server.door.Reading;
import dev.kvorum.server.json.JsonText;
import dev.kvorum.server.json.Problem;
import dev.kvorum.server.web.Answers;
import dev.kvorum.server.web.Guard;
import dev.kvorum.server.web.Principal;
import dev.kvorum.server.web.Query;
import dev.kvorum.server.web.Refused;
import io.vertx.core.http.HttpServerRequest;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/** Answers one {@code GET /v1/capacity}. Figures that it does not give are measured on this node. */
final class CapacityRequest {

    private final Map<Figure, Long> figures = new EnumMap<>(Figure.class);
    private final HttpServerRequest request;
    private final Ring ring;

    CapacityRequest(HttpServerRequest request, Query query, Ring ring) {
        this.request = request;
        this.ring = ring;
        figures.put(ZONES, ring.nodes().stream().map(RingNode::zone).distinct().count());
        figures.put(FACTOR, (long) ring.factor());
        for (Figure figure : Figure.values()) {
            String text = query.text(figure.word());
            if (text != null) {
                figures.put(figure, figure.parse(text));
            }
        }
        query.end("use keys, key_bytes, value_bytes, ops, write_percent, volume, cores, zones, factor or nodes");
    }

    void answer(Principal principal, NodeView node, Capacity.Load loadOfNode, long millicores) {
        List<String> missing = missing();
        User user = principal.user();
        if (!missing.isEmpty() && user != null && !user.rights().admin().includes(AdminRole.VIEW)) {
            throw principal.forbidden(
                    null, "needs the admin role View to measure the cluster; or give " + String.join(", ", missing));
        }
        figures.putIfAbsent(OPS, loadOfNode.ops() * ring.nodes().size());
        figures.putIfAbsent(WRITE_PERCENT, loadOfNode.writePercent());
        figures.putIfAbsent(CORES, millicores);
        figures.computeIfAbsent(VOLUME, _ -> volumeBytes(node));
        if (missing().isEmpty()) {
            send(missing.isEmpty() ? "defaults" : "measured");
        } else {
            Guard guard = new Guard(request);
            node.homeKeys().measure().onSuccess(guard.handler(this::onMeasured)).onFailure(guard::fail);
        }
    }

    private List<String> missing() {
        return Stream.of(Figure.values())
                .filter(figure -> figure != NODES && !figures.containsKey(figure))
                .map(Figure::word)
                .toList();
    }

    private static long volumeBytes(NodeView node) {
        return node.readings().stream()
                .filter(reading -> reading.name().equals("storage_volume_bytes") && reading.value() > 0)
                .mapToLong(Reading::value)
                .findFirst()
                .orElseThrow(() -> Refused.badRequest("this node cannot tell the size of its volume; give volume"));
    }

    private void onMeasured(Answer answer) {
        try {
            if (answer instanceof Answer.Refused(var failed)) {
                throw new Refused(Problem.of(failed));
            }
            sendWith(((Answer.Measured) answer).data());
        } catch (Refused refused) {
            Answers.problem(request, refused.problem());
        }
    }

    private void sendWith(Capacity.Stock data) {
        figures.putIfAbsent(KEYS, data.keys());
        if (data.keys() == 0 && get(KEYS) > 0) {
            throw Refused.badRequest("there are no keys to measure; give key_bytes and value_bytes");
        }
        figures.putIfAbsent(KEY_BYTES, data.keyBytes());
        figures.putIfAbsent(VALUE_BYTES, data.valueBytes());
        send("measured");
    }

    private void send(String basis) {
        Capacity capacity = estimate();
        JsonText json = new JsonText().beginObject();
        json.field("nodes", capacity.nodes()).field("limitedBy", capacity.limitedBy());
        json.field("bytesPerKey", capacity.bytesPerKey()).field("dataBytes", capacity.dataBytes());
        json.name("cores").raw(CORES.text(Math.ceilDiv(capacity.milliCores(), 100) * 100));
        json.field("shards", capacity.shards()).field("basis", basis);
        json.name("figures").beginObject();
        figures.forEach((figure, amount) -> json.name(figure.word()).raw(figure.text(amount)));
        json.endObject();
        // A mistyped volume can call for billions of nodes, for which the traffic's arithmetic would overflow.
        long nodes = figures.getOrDefault(NODES, capacity.nodes());
        if (nodes <= NODES.most()) {
            writeTraffic(json, nodes);
        }
        Answers.json(request, json.endObject().toBytes());
    }

    private void writeTraffic(JsonText json, long nodes) {
        var cluster = new Traffic.Cluster(nodes, get(ZONES), get(FACTOR));
        json.name("traffic").beginArray();
        for (Traffic.Kind kind : Traffic.Kind.values()) {
            Traffic traffic = Traffic.of(kind, stock(), load(), cluster);
            json.beginObject().field("bucket", kind.word());
            json.field("writeIops", traffic.writeIops()).field("uncachedReadIops", traffic.uncachedReadIops());
            json.field("zoneBytesPerSecond", traffic.zoneBytes()).field("zoneGbPerMonth", traffic.zoneGbPerMonth());
            json.endObject();
        }
        json.endArray();
    }

    private Capacity estimate() {
        try {
            return Capacity.of(stock(), load(), new Capacity.Nodes(get(VOLUME), get(CORES), get(ZONES), get(FACTOR)));
        } catch (ArithmeticException _) {
            throw Refused.badRequest("these data would take more than 8 EiB; lower keys or value_bytes");
        }
    }

    private Capacity.Stock stock() {
        return new Capacity.Stock(get(KEYS), get(KEY_BYTES), get(VALUE_BYTES));
    }

    private Capacity.Load load() {
        return new Capacity.Load(get(OPS), get(WRITE_PERCENT));
    }

    private long get(Figure figure) {
        return Objects.requireNonNull(figures.get(figure));
    }
}
