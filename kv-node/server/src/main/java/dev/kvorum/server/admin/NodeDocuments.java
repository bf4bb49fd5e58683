package dev.kvorum.server.admin;

import dev.kvorum.core.authority.command.VolumeStart;
import dev.kvorum.core.authority.state.AuthorityState;
import dev.kvorum.core.authority.state.NodeEntry;
import dev.kvorum.core.backup.catalogue.BackupFailure;
import dev.kvorum.core.backup.job.Setback;
import dev.kvorum.core.backup.log.Tail;
import dev.kvorum.core.node.NodeStanding;
import dev.kvorum.core.node.outlier.Slowness;
import dev.kvorum.core.node.outlier.Symptom;
import dev.kvorum.core.ring.Ring;
import dev.kvorum.keys.Policy;
import dev.kvorum.keys.backup.Times;
import dev.kvorum.server.config.ServerConfig;
import dev.kvorum.server.door.AuthorityControl;
import dev.kvorum.server.door.AuthorityView;
import dev.kvorum.server.door.CurrentRing;
import dev.kvorum.server.door.Identity;
import dev.kvorum.server.door.LogStatus;
import dev.kvorum.server.door.MemberRow;
import dev.kvorum.server.door.NodeView;
import dev.kvorum.server.door.RestoreControl;
import dev.kvorum.server.json.BootstrapJson;
import dev.kvorum.server.json.JsonText;
import dev.kvorum.server.json.RingJson;
import dev.kvorum.server.keyring.Keyring;
import dev.kvorum.server.keyring.LoadedKeys;
import dev.kvorum.server.thread.Clock;
import java.time.Instant;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The JSON documents of the admin API about this node, the ring and the members. */
final class NodeDocuments {

    /** Each change of the node's document costs the operator a reconcile, so smaller single shards are left out. */
    private static final long LARGE_SHARD_BYTES = 500_000_000;

    private final ServerConfig config;
    private final NodeView node;
    private final AuthorityControl authority;
    private final String version;

    NodeDocuments(ServerConfig config, NodeView node, AuthorityControl authority, String version) {
        this.config = config;
        this.node = node;
        this.authority = authority;
        this.version = version;
    }

    byte[] node() {
        Identity identity = node.identity();
        NodeStanding standing = node.standing();
        JsonText json = new JsonText().beginObject();
        json.field("id", identity == null ? null : identity.id().toString());
        json.field("name", config.node().name());
        json.field("zone", config.node().zone());
        json.field("volumeId", identity == null ? null : identity.volumeId());
        json.field("state", standing.state().word());
        Slowness slowness = node.slowness();
        String trouble = slowness.isSevere() ? slowness.reason() : Isolation.reason(node);
        json.field("reason", standing.reason() == null ? trouble : standing.reason());
        // Operators wait for this before they restart the next node. The pod's readiness lags behind by seconds.
        json.name("steady").raw(Boolean.toString(node.isSteady() && trouble == null));
        if (slowness.cause() != null && slowness.stage() != Slowness.Stage.RECOVERING) {
            json.field("slow", slowness.reason());
        }
        long clockOffsetSeconds = (Clock.wallMs() - node.clusterMs()) / 1_000;
        if (clockOffsetSeconds != 0) {
            json.field("clockOffsetSeconds", clockOffsetSeconds);
        }
        if (node.isFull()) {
            json.name("full").raw("true");
        }
        clients(json);
        cluster(json);
        node.bucketSizes().singleShardBytes().ifPresent(bytes -> largeShards(bytes, json));
        Optional.ofNullable(authority.restoring()).ifPresent(empty -> restore(empty.status(), json.name("restore")));
        LogStatus log = node.changeLog();
        if (log.exists()) {
            changeLog(log, json.name("changeLog"));
        }
        json.field("featureLevel", authority.authority().state().featureLevel());
        if (config.doors().keyring().hasDirectory()) {
            keys(config.doors().keyring(), json);
        }
        return json.endObject().toBytes();
    }

    private static void largeShards(Map<String, Long> singleShardBytes, JsonText json) {
        json.name("largeShards").beginObject();
        singleShardBytes.forEach((bucket, bytes) -> {
            if (bytes >= LARGE_SHARD_BYTES) {
                json.field(bucket, bytes);
            }
        });
        json.endObject();
    }

    private static void changeLog(LogStatus status, JsonText json) {
        Tail tail = status.log().tail();
        json.beginObject().field("state", status.state().word()).field("intervalMs", status.intervalMs());
        if (tail.pointMs() != 0) {
            json.field("newestPoint", Times.format(Instant.ofEpochMilli(tail.pointMs())));
            json.field("newestPointAgeMs", status.pointAgeMs());
        }
        if (tail.rangeFromMs() != 0) {
            json.field("unbrokenSince", Times.format(Instant.ofEpochMilli(tail.rangeFromMs())));
        }
        json.field("gaps", status.log().trouble().gaps());
        Setback problem = status.problem();
        if (!problem.isNone()) {
            json.name("problem").beginObject();
            json.field("code", problem.code()).field("message", problem.message());
            json.endObject();
        }
        json.name("settled").raw(Boolean.toString(status.isSettled()));
        json.field("backlogBytes", status.backlogBytes()).field("backlogLimitBytes", status.backlogLimitBytes());
        json.endObject();
    }

    static JsonText restore(RestoreControl.Status status, JsonText json) {
        json.beginObject()
                .field("name", status.name())
                .field("phase", status.phase().name().toLowerCase(Locale.ROOT));
        BootstrapJson.origin(status.origin(), json);
        RingJson.buckets(status.buckets(), json.name("buckets"));
        json.field("percent", status.percent()).field("loadedAtMs", status.loadedAtMs());
        BackupFailure cause = status.cause();
        if (cause != null) {
            json.name("cause")
                    .beginObject()
                    .field("code", cause.code().word())
                    .field("message", cause.message())
                    .endObject();
        }
        return json.endObject();
    }

    private static void keys(Keyring keyring, JsonText json) {
        LoadedKeys keys = keyring.now();
        Policy policy = keys.policy();
        json.name("keys").beginObject();
        json.field("hash", keys.hash());
        json.name("accept").beginArray();
        policy.accept().forEach(key -> json.value(Policy.word(key)));
        json.endArray();
        json.field("use", Policy.word(policy.use()));
        json.field("tls", policy.tls().word());
        json.name("anonymous").raw(Boolean.toString(policy.anonymous()));
        json.field("linksBehind", keyring.linksBehind());
        keys.certificateEnd().ifPresent(end -> json.field("certificateEndsMs", end.toEpochMilli()));
        Optional.ofNullable(keyring.problem()).ifPresent(problem -> json.field("problem", problem));
        if (!keyring.backupFiles().files().isEmpty()) {
            json.field("backupHash", keyring.backupFiles().hash());
        }
        Optional.ofNullable(keyring.backupProblem()).ifPresent(problem -> json.field("backupProblem", problem));
        json.endObject();
    }

    private void clients(JsonText json) {
        json.name("clients").beginObject();
        json.field("plain", node.access().plainClients());
        json.field("anonymous", node.access().anonymousClients());
        json.endObject();
    }

    private void cluster(JsonText json) {
        CurrentRing founded = node.founded();
        json.field("clusterId", founded == null ? null : founded.clusterId());
        json.field("epoch", founded == null ? 0 : founded.ring().epoch());
        json.field("ringHash", founded == null ? null : founded.ring().hashText());
        json.field("version", version);
        addresses(json);
        json.field("shards", founded == null ? 0 : founded.ring().shards());
        json.field("factor", founded == null ? 0 : founded.ring().factor());
        buckets(founded, json);
        json.name("nodes").beginArray();
        if (founded != null) {
            founded.ring().nodes().forEach(each -> json.value(each.id().toString()));
        }
        json.endArray();
        json.name("settings");
        settings(json);
    }

    /** The settings that this node can change while it runs, with their values; null for the default. */
    byte[] settings() {
        JsonText json = new JsonText();
        settings(json);
        return json.toBytes();
    }

    private void settings(JsonText json) {
        json.beginObject();
        config.doors().live().forEach(json::field);
        json.endObject();
    }

    /**
     * The bucket settings from this node's copy of the authority's state. They may be newer than those with which the
     * node serves requests.
     */
    private void buckets(@Nullable CurrentRing founded, JsonText json) {
        AuthorityState state = AuthorityState.EMPTY;
        if (founded != null) {
            AuthorityState decided = authority.authority().state();
            state = decided.isFounded() ? decided : founded.state();
        }
        json.name("buckets");
        RingJson.buckets(state.buckets(), json);
        json.name("bucketIds").beginArray();
        for (int number = 0; number < state.buckets().size(); number++) {
            if (!state.buckets().get(number).isDeleted()) {
                json.value(state.bucketId(number));
            }
        }
        json.endArray();
    }

    private void addresses(JsonText json) {
        json.name("addresses").beginObject();
        json.field("host", config.node().advertiseHost());
        json.field("http", config.ports().httpPort());
        json.field("resp", config.ports().respPort());
        json.field("peer", config.ports().peerPort());
        json.field("membership", config.ports().membershipPort());
        json.field("admin", config.ports().adminPort());
        json.endObject();
    }

    /**
     * The JSON of {@code GET /admin/v1/ring}: the ring that this node routes by, and the latest status of each shard
     * from the authority.
     */
    byte[] ring(Ring ring) {
        return RingDocument.of(ring, authority.authority(), node);
    }

    byte[] members() {
        AuthorityView known = authority.authority();
        JsonText json = new JsonText().beginObject().name("members").beginArray();
        for (MemberRow member : node.members()) {
            json.beginObject();
            json.field("id", member.id().toString());
            json.field("name", member.name());
            json.field("zone", member.zone());
            json.field("state", member.state());
            json.field("incarnation", member.incarnation());
            json.field("host", member.host());
            json.field("heartbeat", member.heartbeat());
            json.field("sinceMs", member.sinceMs());
            json.field("score", member.score());
            Optional.ofNullable(slowCause(member)).ifPresent(cause -> json.field("steppedBack", cause.word()));
            if (Isolation.isUnlinked(node, member)) {
                json.name("unlinked").raw("true");
            }
            decided(known.state().node(member.id()), json);
            json.name("votes").raw(Boolean.toString(known.voters().contains(member.id())));
            json.name("leads").raw(Boolean.toString(member.id().equals(known.leader())));
            json.endObject();
        }
        return json.endArray().endObject().toBytes();
    }

    private @Nullable Symptom slowCause(MemberRow member) {
        Identity own = node.identity();
        Slowness slowness = node.slowness();
        return own != null && own.id().equals(member.id())
                ? slowness.cause()
                : slowness.peers().get(member.id());
    }

    private static void decided(@Nullable NodeEntry entry, JsonText json) {
        VolumeStart start = entry == null ? null : entry.registered();
        json.field("authority", entry == null ? null : entry.state().word());
        json.field("volumeId", start == null ? null : start.volume().toString());
        json.field("boot", start == null ? 0 : start.boot());
    }
}
