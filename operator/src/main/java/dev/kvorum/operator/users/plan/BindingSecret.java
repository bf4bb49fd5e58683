package dev.kvorum.operator.users.plan;

import dev.kvorum.crds.KVUser;
import dev.kvorum.operator.desired.ClusterRef;
import dev.kvorum.operator.desired.ClusterSecrets;
import dev.kvorum.operator.desired.Doors;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.OwnerReferenceBuilder;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The Secret {@code <name>-kvuser}, in the layout of servicebinding.io. It is also the only place where a generated
 * password is kept. So it has no owner if the volumes outlive the KVCluster: their applications still have it.
 */
public final class BindingSecret {

    /** Annotation of a KVUser: each new text asks for a new password. The binding has the last one answered. */
    public static final String ROTATE = "kvorum.dev/rotate";

    private static final String USER = "kvorum.dev/user";

    private final UserSeen seen;
    private final Admission admission;

    BindingSecret(UserSeen seen, Admission admission) {
        this.seen = seen;
        this.admission = admission;
    }

    public static String name(KVUser user) {
        return user.getMetadata().getName() + "-kvuser";
    }

    /** A Secret with the labels but without an owner belongs to any KVUser of that name. */
    static boolean belongsTo(KVUser user, Secret secret) {
        List<OwnerReference> owners = secret.getMetadata().getOwnerReferences();
        return owners.isEmpty()
                ? secret.getMetadata()
                        .getLabels()
                        .entrySet()
                        .containsAll(labels(user).entrySet())
                : owners.stream()
                        .anyMatch(owner ->
                                owner.getUid().equals(user.getMetadata().getUid()));
    }

    static Optional<String> rotation(HasMetadata object) {
        return Optional.ofNullable(object.getMetadata().getAnnotations())
                .flatMap(annotations -> Optional.ofNullable(annotations.get(ROTATE)));
    }

    /** The write that brings all but the password up to date; empty if none is needed. */
    Optional<UserStep> refresh() {
        return seen.shown()
                .map(this::content)
                .flatMap(content -> seen.binding()
                        .filter(live -> !live.getData().equals(content)
                                || live.getMetadata().getOwnerReferences().isEmpty()
                                        != admission.cluster().keepsVolumes())
                        .map(live -> new UserStep.PatchBinding(owned(ClusterSecrets.patch(live, content)))));
    }

    /** The write that shows a new password. The same write answers the annotation, so no crash rotates twice. */
    UserStep show(String password) {
        Map<String, String> content = content(password);
        Secret secret = owned(seen.binding()
                .map(live -> ClusterSecrets.patch(live, content))
                .orElseGet(() -> new SecretBuilder()
                        .withNewMetadata()
                        .withNamespace(seen.user().getMetadata().getNamespace())
                        .withName(name(seen.user()))
                        .endMetadata()
                        .withType("servicebinding.io/redis")
                        .withData(content)
                        .build()));
        rotation(seen.user()).ifPresent(text -> secret.getMetadata().setAnnotations(Map.of(ROTATE, text)));
        return seen.binding().isPresent() ? new UserStep.PatchBinding(secret) : new UserStep.CreateBinding(secret);
    }

    private Secret owned(Secret secret) {
        KVUser user = seen.user();
        secret.getMetadata().setLabels(labels(user));
        if (admission.cluster().keepsVolumes()) {
            return ClusterSecrets.withoutOwner(secret);
        }
        OwnerReference owner = new OwnerReferenceBuilder()
                .withApiVersion(user.getApiVersion())
                .withKind(user.getKind())
                .withName(user.getMetadata().getName())
                .withUid(user.getMetadata().getUid())
                .withController(true)
                .withBlockOwnerDeletion(false)
                .build();
        secret.getMetadata().setOwnerReferences(List.of(owner));
        return secret;
    }

    private static Map<String, String> labels(KVUser user) {
        return Map.of(
                ClusterRef.MANAGED_BY,
                ClusterRef.OPERATOR,
                USER,
                user.getMetadata().getName());
    }

    private Map<String, String> content(String password) {
        Optional<ClusterSeen.Tls> tls = admission.cluster().tls().or(this::shownTls);
        String host = admission.cluster().ref().clientHost();
        String name = Admission.name(seen.user());
        // URLEncoder writes a space as +, which only forms read that way.
        String escaped = URLEncoder.encode(password, StandardCharsets.UTF_8).replace("+", "%20");
        String address = (tls.isPresent() ? "s://" : "://") + name + ":" + escaped + "@" + host + ":";
        var texts = new TreeMap<String, String>();
        texts.put("type", "redis");
        texts.put("provider", "kvorum");
        texts.put("host", host);
        texts.put("port", Integer.toString(Doors.ENDPOINT.port()));
        texts.put("username", name);
        texts.put("password", password);
        texts.put("ssl", Boolean.toString(tls.isPresent()));
        texts.put("uri", "redis" + address + Doors.ENDPOINT.port());
        texts.put("http-uri", "http" + address + Doors.HTTP.port());
        tls.map(ClusterSeen.Tls::caBundle)
                .filter(bundle -> !bundle.isEmpty())
                .ifPresent(bundle -> texts.put(ClusterSecrets.CA_BUNDLE, bundle));
        texts.replaceAll((_, text) -> Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8)));
        return texts;
    }

    /** A binding never goes back to plain: one node without keys must not make clients send passwords in the clear. */
    private Optional<ClusterSeen.Tls> shownTls() {
        return shown("ssl").equals("true")
                ? Optional.of(new ClusterSeen.Tls(shown(ClusterSecrets.CA_BUNDLE)))
                : Optional.empty();
    }

    private String shown(String key) {
        return seen.binding()
                .map(live -> ClusterSecrets.files(live).getOrDefault(key, new byte[0]))
                .map(bytes -> new String(bytes, StandardCharsets.UTF_8))
                .orElse("");
    }
}
