package dev.kvorum.operator.node;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.kvorum.operator.node.NodeAdmin.Door;
import dev.kvorum.operator.node.jobs.JobOrder;
import dev.kvorum.operator.node.jobs.JobReport;
import dev.kvorum.operator.node.jobs.JobsReport;
import jakarta.inject.Singleton;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Calls the nodes' admin API with the JDK's HTTP client. */
@Singleton
public class HttpNodeAdmin implements NodeAdmin, RingAdmin, UserAdmin, JobAdmin {

    private static final Duration ANSWER = Duration.ofSeconds(3);
    private static final Duration PLANNING = Duration.ofSeconds(15);
    private static final int MAX_DETAIL = 200;
    private static final String NO_VOLUME = "f".repeat(32);
    private static final Pattern REGISTERED = Pattern.compile("lives on volume ([0-9a-f]{32})");

    private final ObjectMapper json = new ObjectMapper().disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES);
    private final Connections connections = new Connections();

    @Override
    public NodeReport node(Door door) {
        NodeReport report = get(door, "/admin/v1/node", NodeReport.class);
        if (report.keys() != null) {
            connections.doubtPlain(door);
        }
        return report;
    }

    @Override
    public List<MemberReport> members(Door door) {
        return get(door, "/admin/v1/members", Members.class).members();
    }

    @Override
    public CopyReport copying(Door door) {
        return get(door, "/admin/v1/transitions", Transitions.class).copying();
    }

    @Override
    public RingReport ring(Door door) {
        return get(door, "/admin/v1/ring", RingReport.class);
    }

    @Override
    public long openSession(Door door, String operator) {
        return ask(door, post(door, "/admin/v1/operator/sessions", Map.of("operator", operator)), Opened.class)
                .session();
    }

    @Override
    public void declareBucket(Door door, long session, BootstrapDocument.Bucket bucket) {
        send(door, inSession(session, post(door, "/admin/v1/buckets", bucket)));
    }

    @Override
    public void alterBucket(Door door, long session, BootstrapDocument.Bucket bucket) {
        send(door, inSession(session, request(door, "PUT", "/admin/v1/buckets/" + bucket.name(), bucket)));
    }

    @Override
    public void changeSettings(Door door, Map<String, @Nullable String> settings) {
        send(door, request(door, "PATCH", "/admin/v1/settings", settings));
    }

    @Override
    public void found(Door door, BootstrapDocument document) {
        send(door, post(door, "/admin/v1/cluster", document));
    }

    @Override
    public Optional<TransitionReport> transitions(Door door) {
        return find(door, "/admin/v1/transitions", TransitionReport.class)
                .filter(report -> !report.owners().isEmpty());
    }

    @Override
    public RingAdmin resizing() {
        return this;
    }

    @Override
    public JsonNode stats(Door door) {
        return get(door, "/admin/v1/stats", JsonNode.class);
    }

    @Override
    public boolean isEmpty(Door door, String bucket) {
        return find(door, "/admin/v1/buckets/" + bucket + "/empty", JsonNode.class)
                .filter(answer -> answer.path("empty").asBoolean())
                .isPresent();
    }

    @Override
    public PlanReport plan(Door door, RingOrder.Change change) {
        return ask(door, post(door, "/admin/v1/ring/plans", change).timeout(PLANNING), PlanReport.class);
    }

    @Override
    public void join(Door member, Door empty) {
        send(empty, post(empty, "/admin/v1/join", get(member, "/admin/v1/invitation", JsonNode.class)));
    }

    @Override
    public void load(Door empty, LoadOrder order) {
        String path = switch (order) {
            case LoadOrder.Search _ -> "/admin/v1/cluster/search";
            case LoadOrder.Load _ -> "/admin/v1/cluster/load";
        };
        send(empty, post(empty, path, order));
    }

    @Override
    public void drain(Door door) {
        send(door, post(door, "/admin/v1/drain", Map.of()));
    }

    @Override
    public void order(Door door, long session, RingOrder order) {
        HttpRequest.Builder request = switch (order) {
            case RingOrder.Change _ ->
                post(door, "/admin/v1/ring/changes", order).timeout(PLANNING);
            case RingOrder.Split _ -> post(door, "/admin/v1/ring/split", order);
            case RingOrder.MoveHome(int shard, String node, long epoch) ->
                post(door, "/admin/v1/shards/" + shard + "/home", Map.of("node", node, "epoch", epoch));
            case RingOrder.Retire(String id) -> post(door, "/admin/v1/nodes/" + id + "/retire", Map.of());
            case RingOrder.Lose(String id, String volumeId) ->
                lost(door, id, volumeId == null ? registeredVolume(door, id) : volumeId);
            case RingOrder.LoseIfSafe lose -> lostIfSafe(door, lose);
            case RingOrder.DeleteBucket(String id) ->
                request(door, "/admin/v1/buckets/" + id).DELETE();
            case RingOrder.Throttle _ -> request(door, "PATCH", "/admin/v1/ring/settings", order);
        };
        send(door, inSession(session, request));
    }

    @Override
    public Optional<List<UserReport>> users(Door door) {
        return find(door, "/admin/v1/users", Users.class).map(Users::users);
    }

    /** Empty if the node is too old to have the route. */
    private <T> Optional<T> find(Door door, String path, Class<T> type) {
        try {
            return Optional.of(get(door, path, type));
        } catch (NodeAdminException e) {
            if (e.isNotFound()) {
                return Optional.empty();
            }
            throw e;
        }
    }

    @Override
    public UserReport putUser(Door door, long session, String name, UserDocument user) {
        return ask(door, inSession(session, request(door, "PUT", "/admin/v1/users/" + name, user)), UserReport.class);
    }

    @Override
    public void deleteUser(Door door, long session, String name) {
        send(door, inSession(session, request(door, "/admin/v1/users/" + name).DELETE()));
    }

    @Override
    public Optional<JobsReport> jobs(Door door) {
        return find(door, "/admin/v1/jobs", JobsReport.class);
    }

    @Override
    public JobReport submit(Door door, long session, JobOrder order) {
        HttpRequest.Builder asking = switch (order) {
            case JobOrder.Take _ -> post(door, "/admin/v1/backups", order);
            case JobOrder.Rehearse _ -> post(door, "/admin/v1/backups/latest/rehearsals", order);
            case JobOrder.Restore _ -> post(door, "/admin/v1/restores", order);
            case JobOrder.Cancel(String id) ->
                request(door, "/admin/v1/jobs/" + id).DELETE();
        };
        return ask(door, inSession(session, asking), JobReport.class);
    }

    private static HttpRequest.Builder inSession(long session, HttpRequest.Builder request) {
        return request.header("Kvorum-Operator-Session", Long.toString(session));
    }

    /** A node that does not know {@code onlyIfSafe} refuses the request, as it does for any unknown field. */
    private HttpRequest.Builder lostIfSafe(Door door, RingOrder.LoseIfSafe lose) {
        String volume = lose.volumeId() == null ? registeredVolume(door, lose.id()) : lose.volumeId();
        return post(door, "/admin/v1/members/" + lose.id() + "/lost", Map.of("volumeId", volume, "onlyIfSafe", true));
    }

    private HttpRequest.Builder lost(Door door, String id, String volumeId) {
        return post(door, "/admin/v1/members/" + id + "/lost", Map.of("volumeId", volumeId));
    }

    /**
     * The volume of a node that the list of members lacks: gossip forgets a node an hour after it has stopped in order.
     * The authority names the volume only when it refuses to declare another one lost.
     */
    private String registeredVolume(Door door, String id) {
        try {
            send(door, lost(door, id, NO_VOLUME));
            return NO_VOLUME;
        } catch (NodeAdminException e) {
            return REGISTERED
                    .matcher(String.valueOf(e.getMessage()))
                    .results()
                    .findFirst()
                    .orElseThrow(() -> e)
                    .group(1);
        }
    }

    private <T> T get(Door door, String path, Class<T> type) {
        return ask(door, request(door, path).GET(), type);
    }

    private <T> T ask(Door door, HttpRequest.Builder request, Class<T> type) {
        String body = send(door, request);
        try {
            return json.readValue(body, type);
        } catch (JsonProcessingException e) {
            String path = request.build().uri().getPath();
            throw new NodeAdminException(
                    door + path + " did not return a valid " + type.getSimpleName() + ": " + brief(body), 0);
        }
    }

    private HttpRequest.Builder post(Door door, String path, Object document) {
        return request(door, "POST", path, document);
    }

    private HttpRequest.Builder request(Door door, String method, String path, Object document) {
        return request(door, path)
                .header("Content-Type", "application/json")
                .method(method, HttpRequest.BodyPublishers.ofString(write(document)));
    }

    private static HttpRequest.Builder request(Door door, String path) {
        HttpRequest.Builder request =
                HttpRequest.newBuilder(URI.create("http://" + door + path)).timeout(ANSWER);
        return door.token().isEmpty() ? request : request.header("Authorization", "Bearer " + door.token());
    }

    private String send(Door door, HttpRequest.Builder builder) {
        HttpRequest request = builder.build();
        try {
            HttpResponse<String> answer = connections.send(door, request);
            if (answer.statusCode() == 200) {
                return answer.body();
            }
            if (field(answer.body(), "code").equals("tls_required")) {
                connections.doubtPlain(door);
            }
            throw new NodeAdminException(
                    door + request.uri().getPath() + " answered " + answer.statusCode() + ": " + detail(answer.body()),
                    answer.statusCode(),
                    field(answer.body(), "code"));
        } catch (IOException e) {
            throw new NodeAdminException(door + " does not answer: " + said(e), 0);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new NodeAdminException(door + ": the request was interrupted", 0);
        }
    }

    /**
     * The field {@code detail} of an error answer in the format of RFC 9457 (problem document). For any other answer,
     * the start of its text.
     */
    private String detail(String body) {
        String detail = field(body, "detail");
        return detail.isEmpty() ? brief(body) : brief(detail);
    }

    /**
     * A text field of an error answer in the format of RFC 9457 (problem document); empty if the answer has another
     * format.
     */
    private String field(String body, String name) {
        try {
            return json.readTree(body).path(name).asText();
        } catch (JsonProcessingException e) {
            return "";
        }
    }

    private String write(Object document) {
        try {
            return json.writeValueAsString(document);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("a document that is no JSON", e);
        }
    }

    private static String said(IOException e) {
        return e.getMessage() == null ? e.getClass().getSimpleName() : e.getMessage();
    }

    private static String brief(String text) {
        return text.length() <= MAX_DETAIL ? text : text.substring(0, MAX_DETAIL) + "...";
    }

    @JsonIgnoreProperties(ignoreUnknown = true)
    private record Members(List<MemberReport> members) {}

    @JsonIgnoreProperties(ignoreUnknown = true)
    private record Opened(long session) {}

    @JsonIgnoreProperties(ignoreUnknown = true)
    private record Users(List<UserReport> users) {}

    @JsonIgnoreProperties(ignoreUnknown = true)
    private record Transitions(CopyReport copying) {}
}
