package dev.kvorum.operator.users;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.crds.KVUser;
import dev.kvorum.crds.spec.Security;
import dev.kvorum.crds.status.Condition;
import dev.kvorum.crds.user.KVUserSpec;
import dev.kvorum.operator.act.Fence;
import dev.kvorum.operator.act.UserApi;
import dev.kvorum.operator.desired.ClusterRef;
import dev.kvorum.operator.desired.ClusterSecrets;
import dev.kvorum.operator.node.BootstrapDocument;
import dev.kvorum.operator.node.NodeAdmin.Door;
import dev.kvorum.operator.node.NodeAdminException;
import dev.kvorum.operator.node.Sessions;
import dev.kvorum.operator.node.UserAdmin;
import dev.kvorum.operator.node.UserDocument;
import dev.kvorum.operator.node.UserReport;
import dev.kvorum.operator.users.plan.BindingSecret;
import dev.kvorum.operator.users.plan.ClusterSeen;
import dev.kvorum.operator.users.plan.UserSeen;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;

/** The cluster {@code data/demo} with its KVUsers and Secrets, in memory. Objects go by {@code namespace/name}. */
final class UserGround implements UserApi, UserAdmin {

    final FakeAccounts accounts = new FakeAccounts();
    final Map<String, KVUser> users = new TreeMap<>();
    final Map<String, Secret> secrets = new TreeMap<>();
    final Set<String> buckets = new TreeSet<>(List.of("shop", "prices"));
    final Set<String> silent = new TreeSet<>();
    final Set<String> unwatched = new TreeSet<>();
    final List<String> writes = new ArrayList<>();
    final Sessions sessions = new Sessions();

    List<Security.UserNamespace> grants = List.of();
    Optional<ClusterSeen.Tls> tls = Optional.of(new ClusterSeen.Tls("first CA"));
    Fence fence = Fence.OPEN;
    /** Stands between the operator and each of its writes. */
    BiConsumer<String, Runnable> network = (_, write) -> write.run();

    boolean isPaused;
    boolean keepsVolumes;
    boolean isOld;
    int reads;

    private Instant now = Instant.parse("2026-01-01T00:00:00Z");
    private int serial;
    private UserLoop loop;

    UserGround() {
        sessions.opened("id", 1);
        loop = newLoop();
    }

    private UserLoop newLoop() {
        return new UserLoop(new UserActor(this, this, sessions, write -> fence.during(write)), () -> now);
    }

    void restartOperator() {
        loop = newLoop();
    }

    /** Creates a KVUser with the default bucket {@code shop} and these further fields, or changes its spec. */
    void ask(String place, String fields) {
        askWithoutDefault(place, "defaultBucket: shop\n" + fields);
    }

    void askWithoutDefault(String place, String fields) {
        users.computeIfAbsent(place, _ -> {
            var user = new KVUser();
            user.setMetadata(metadata(place).withGeneration(0L).build());
            return user;
        });
        String spec = "cluster: {name: demo, namespace: data}\n" + fields;
        user(place).setSpec(Serialization.unmarshal(spec, KVUserSpec.class));
        user(place).getMetadata().setGeneration(user(place).getMetadata().getGeneration() + 1);
    }

    /** As {@link #ask}, and then runs passes until they write nothing. */
    void apply(String place, String fields) {
        ask(place, fields);
        settle();
    }

    void rotate(String place, String text) {
        user(place).getMetadata().setAnnotations(Map.of(BindingSecret.ROTATE, text));
    }

    void supply(String place, String password) {
        supply(place, Map.of("password", password.getBytes(StandardCharsets.UTF_8)));
    }

    void supply(String place, Map<String, byte[]> files) {
        secrets.put(
                place,
                new SecretBuilder()
                        .withMetadata(metadata(place).build())
                        .withData(ClusterSecrets.encoded(files))
                        .build());
    }

    void grant(String namespace, String... granted) {
        grants = List.of(new Security.UserNamespace(namespace, List.of(granted), false));
    }

    private ObjectMetaBuilder metadata(String place) {
        serial++;
        String[] parts = place.split("/", 2);
        return new ObjectMetaBuilder()
                .withNamespace(parts[0])
                .withName(parts[1])
                .withUid("uid-" + serial)
                .withResourceVersion("v" + serial)
                .withCreationTimestamp(now.plusSeconds(serial).toString());
    }

    Duration pass() {
        var live = new TreeMap<String, Door>();
        FakeAccounts.PODS.forEach(pod -> live.put(pod, new Door(pod, 0, "")));
        var cluster = new ClusterSeen(
                new ClusterRef("data", "demo", "uid"),
                "id",
                isPaused,
                keepsVolumes,
                grants,
                buckets,
                live,
                Optional.of(live.firstKey()),
                tls);
        return loop.pass(
                cluster,
                users.values().stream().map(Serialization::clone).toList(),
                namespace -> !unwatched.contains(namespace));
    }

    /** Lets the Secrets that the operator keeps grow old, and runs passes until two in a row write nothing. */
    void settle() {
        skip(UserSeen.FRESH);
        int calm = 0;
        for (int passes = 0; calm < 2; passes++) {
            assertThat(passes).as("passes until rest").isLessThan(10);
            int before = writes.size();
            pass();
            accounts.spread();
            calm = writes.size() == before ? calm + 1 : 0;
        }
    }

    void passWithoutCluster() {
        loop.passWithoutCluster(
                users.values().stream().map(Serialization::clone).toList());
    }

    void skip(Duration time) {
        now = now.plus(time);
    }

    KVUser user(String place) {
        return Objects.requireNonNull(users.get(place));
    }

    Condition ready(String place) {
        return user(place).getStatus().conditions().getFirst();
    }

    UserDocument stored(String name) {
        return Objects.requireNonNull(accounts.stored.get(name)).user();
    }

    Secret bindingSecret(String place) {
        return Objects.requireNonNull(secrets.get(place + "-kvuser"));
    }

    Map<String, String> binding(String place) {
        var texts = new TreeMap<String, String>();
        ClusterSecrets.files(bindingSecret(place))
                .forEach((key, bytes) -> texts.put(key, new String(bytes, StandardCharsets.UTF_8)));
        return texts;
    }

    String password(String place) {
        return Objects.requireNonNull(binding(place).get("password"));
    }

    long nodesAdmitting(String password) {
        return accounts.nodesAdmitting(password, now);
    }

    @Override
    public Optional<Secret> secret(String namespace, String name) {
        reads++;
        return Optional.ofNullable(secrets.get(namespace + "/" + name)).map(Serialization::clone);
    }

    @Override
    public void create(HasMetadata object) {
        write("create", () -> {
            requireUnchanged(!secrets.containsKey(place(object)));
            keep((Secret) Serialization.clone(object));
        });
    }

    @Override
    public HasMetadata overwrite(HasMetadata patch) {
        write("patch", () -> {
            Secret live = secrets.getOrDefault(
                    place(patch),
                    new SecretBuilder().withNewMetadata().endMetadata().build());
            requireUnchanged(patch.getMetadata()
                    .getResourceVersion()
                    .equals(live.getMetadata().getResourceVersion()));
            live.getData().putAll(((Secret) patch).getData());
            live.getData().values().removeIf(Objects::isNull);
            live.getMetadata().getAnnotations().putAll(patch.getMetadata().getAnnotations());
            live.getMetadata().setOwnerReferences(patch.getMetadata().getOwnerReferences());
            keep(live);
        });
        return patch;
    }

    private static void requireUnchanged(boolean isUnchanged) {
        if (!isUnchanged) {
            throw new KubernetesClientException("the object has been modified");
        }
    }

    private void keep(Secret secret) {
        serial++;
        secret.getMetadata().setResourceVersion("v" + serial);
        secrets.put(place(secret), secret);
    }

    @Override
    public void applyUserStatus(KVUser user) {
        write("status", () -> user(place(user)).setStatus(user.getStatus()));
    }

    @Override
    public Optional<List<UserReport>> users(Door door) {
        if (silent.contains(door.host())) {
            throw new NodeAdminException("does not answer", 0);
        }
        return isOld
                ? Optional.empty()
                : Optional.of(accounts.on(door.host()).stream()
                        .map(FakeAccounts.Account::report)
                        .toList());
    }

    @Override
    public UserReport putUser(Door door, long session, String name, UserDocument user) {
        var answer = new ArrayList<UserReport>();
        write("put", () -> answer.add(accounts.put(name, user, now)));
        return answer.getFirst();
    }

    @Override
    public void declareBucket(Door door, long session, BootstrapDocument.Bucket bucket) {
        write("declare", () -> buckets.add(bucket.name()));
    }

    @Override
    public void deleteUser(Door door, long session, String name) {
        write("delete", () -> accounts.stored.remove(name));
    }

    private void write(String verb, Runnable write) {
        writes.add(verb);
        network.accept(verb, write);
    }

    private static String place(HasMetadata object) {
        return object.getMetadata().getNamespace() + "/" + object.getMetadata().getName();
    }
}
