package dev.kvorum.operator.desired;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.kvorum.crds.spec.KVClusterSpec;
import dev.kvorum.crds.spec.PodSettings;
import dev.kvorum.crds.spec.Resources;
import dev.kvorum.crds.spec.Zone;
import dev.kvorum.operator.desired.store.StoreVolume;
import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The settings from which the pods of a zone are made: the part of the spec that takes effect only when nodes restart.
 *
 * <p>They are stored in the ConfigMap and on the StatefulSets. When somebody edits or deletes a StatefulSet, the
 * operator restores it from the stored settings. The present spec may hold a change that a rolling update has not
 * brought to this zone yet.
 *
 * @param rendering version of the operator's rules for building pods; after an update of the operator the old version
 *     stays in use until some change restarts the nodes anyway
 * @param resources those of pools without their own
 * @param volumeSize of the pool that these settings are stored for, like {@code storageClassName}
 * @param users who decides under which user id pods run; null means the operator
 * @param claims version of the rules for building volume claims, fixed once the StatefulSet exists; null means version
 *     1
 * @param imageNamed true if the spec names the image; null if the operator chose it
 * @param storeClaims the claims that pods mount for backups
 * @param architecture the only CPU architecture on which the image runs; null if it has several, or that is unknown
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record ZoneSettings(
        int rendering,
        String image,
        Resources resources,
        Map<String, IntOrString> config,
        PodSettings pod,
        String volumeSize,
        @Nullable String storageClassName,
        List<Zone> zones,
        @Nullable Users users,
        @Nullable Integer claims,
        @Nullable Boolean imageNamed,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> storeClaims,
        @Nullable String architecture) {

    /**
     * Annotation in which a StatefulSet carries its zone's pod settings, such as image and resources, as JSON. It is a
     * second copy, in case the KVCluster's ConfigMap is lost.
     */
    public static final String KEY = "kvorum.dev/settled";

    /**
     * The present version of the operator's rules for building pods. From version 2 on, the ConfigMap key of the nodes'
     * settings file contains a hash of the settings. From version 3 on, pods ask Kubernetes to keep the last log lines
     * of a failed container. From version 4 on, they declare the port of the single endpoint. From version 5 on, they
     * mount the keys. From version 6 on, they size the node by its CPU request, and name their default container.
     */
    private static final int RENDERING = 6;

    private static final int KEYS_RENDERING = 5;

    private static final Pattern WITHOUT_ENDPOINT = Pattern.compile(".*:0\\.1\\.0(@.*)?");

    private static final int CLAIMS = 2;

    /**
     * The architecture is stored beside the JSON, under its key with this ending. Released operators cannot read JSON
     * with an unknown field, and would give the nodes their own default image after a rollback.
     */
    private static final String ARCHITECTURE = ".architecture";

    /** The annotation in {@code spec.pod} that {@code kvorum restart} sets. */
    private static final String RESTARTED_AT = "kvorum.dev/restarted-at";

    private static final Memo<String, ZoneSettings> PARSED =
            new Memo<>(json -> Serialization.unmarshal(json, ZoneSettings.class));
    private static final Memo<ZoneSettings, String> MARKS = new Memo<>(Stamp::hash);

    public ZoneSettings {
        config = new TreeMap<>(config);
        zones = List.copyOf(zones);
        storeClaims = List.copyOf(Objects.requireNonNullElse(storeClaims, List.of()));
    }

    public static ZoneSettings of(KVClusterSpec spec, String standardImage, Users users) {
        return of(RENDERING, spec, standardImage, users);
    }

    /** Like {@link #of}, for pods that do not mount the keys. */
    public static ZoneSettings withoutKeys(KVClusterSpec spec, String standardImage, Users users) {
        return of(KEYS_RENDERING - 1, spec, standardImage, users);
    }

    private static ZoneSettings of(int rendering, KVClusterSpec spec, String standardImage, Users users) {
        return new ZoneSettings(
                rendering,
                Objects.requireNonNullElse(spec.image(), standardImage),
                spec.resources(),
                spec.config(),
                spec.pod(),
                spec.storage().size(),
                spec.storage().storageClassName(),
                spec.zones(),
                users == Users.OURS ? null : users,
                CLAIMS,
                spec.image() == null ? null : Boolean.TRUE,
                StoreVolume.claims(spec),
                null);
    }

    /**
     * The settings under this key of a ConfigMap or of annotations. Empty if they are missing or cannot be parsed, for
     * example after an edit by hand.
     */
    public static Optional<ZoneSettings> read(Map<String, String> entries, String key) {
        try {
            return Optional.ofNullable(entries.get(key))
                    .map(json -> PARSED.get(json).withArchitecture(entries.get(key + ARCHITECTURE)));
        } catch (RuntimeException e) {
            return Optional.empty();
        }
    }

    /** The settings that a StatefulSet carries in its annotations. */
    public static Optional<ZoneSettings> read(StatefulSet set) {
        return read(Objects.requireNonNullElse(set.getMetadata().getAnnotations(), Map.of()), KEY);
    }

    <T> List<T> ofStores(Function<StoreVolume, T> part) {
        return storeClaims.stream().map(StoreVolume::new).map(part).toList();
    }

    /** The entries that store these settings under this key. */
    Map<String, String> entries(String key) {
        var entries = new TreeMap<String, String>();
        entries.put(key, Serialization.asJson(withArchitecture(null)));
        if (architecture != null) {
            entries.put(key + ARCHITECTURE, architecture);
        }
        return entries;
    }

    public ZoneSettings withArchitecture(@Nullable String only) {
        return Objects.equals(only, architecture) ? this : with(pod, volumeSize, storageClassName, only);
    }

    public ZoneSettings withPodAnnotation(String name, String value) {
        var annotations = new TreeMap<>(pod.annotations());
        annotations.put(name, value);
        var annotated = new PodSettings(
                pod.tolerations(),
                pod.affinity(),
                pod.priorityClassName(),
                pod.imagePullSecrets(),
                pod.labels(),
                annotations,
                pod.serviceAccountAnnotations(),
                pod.env());
        return with(annotated, volumeSize, storageClassName, architecture);
    }

    public boolean names(String zone) {
        return zones.stream().anyMatch(known -> known.name().equals(zone));
    }

    /**
     * Returns a copy of these settings in which some values come from {@code other}, the settings of the running pods.
     * The copy keeps their volume settings, which cannot change, and their zones that the spec no longer names. It also
     * keeps their values of settings that nodes can change while running, so that such a change restarts no pod.
     *
     * @param live names of the settings that nodes accept without a restart
     */
    public ZoneSettings keeping(ZoneSettings other, Set<String> live) {
        var settings = new TreeMap<>(config);
        settings.keySet().removeAll(live);
        other.config.forEach((name, value) -> {
            if (live.contains(name)) {
                settings.put(name, value);
            }
        });
        return new ZoneSettings(
                rendering,
                image,
                resources,
                settings,
                pod,
                other.volumeSize,
                other.storageClassName,
                zonesAfter(other),
                users,
                other.claims,
                imageNamed,
                storeClaims,
                architecture);
    }

    /** A {@code nodeWeight} that the spec has dropped is stored as 1, so that the nodes return to that. */
    private List<Zone> zonesAfter(ZoneSettings other) {
        return Stream.concat(
                        zones.stream().map(zone -> other.zone(zone.name()).nodeWeight() == null ? zone : weighed(zone)),
                        other.zones.stream().filter(zone -> !names(zone.name())))
                .toList();
    }

    private static Zone weighed(Zone zone) {
        return new Zone(
                zone.name(),
                zone.weight(),
                zone.nodeSelector(),
                zone.inZone(),
                zone.weightOfNode(),
                zone.resources(),
                zone.storage());
    }

    public ZoneSettings withVolume(String size, @Nullable String className) {
        return with(pod, size, className, architecture);
    }

    private ZoneSettings with(PodSettings pods, String size, @Nullable String className, @Nullable String only) {
        return new ZoneSettings(
                rendering,
                image,
                resources,
                config,
                pods,
                size,
                className,
                zones,
                users,
                claims,
                imageNamed,
                storeClaims,
                only);
    }

    /**
     * Returns a copy of these settings that keeps the defaults which the operator chose for the running pods ({@code
     * other}), such as the image. So an update of the operator that changes a default does not restart nodes.
     */
    public ZoneSettings decidedAs(ZoneSettings other) {
        boolean isChosen = imageNamed == null && other.imageNamed == null;
        return new ZoneSettings(
                other.rendering,
                isChosen ? other.image : image,
                resources,
                config,
                pod,
                volumeSize,
                storageClassName,
                zones,
                other.users,
                other.claims,
                imageNamed,
                storeClaims,
                isChosen || image.equals(other.image) ? other.architecture : architecture);
    }

    /**
     * The zone with this name. If these settings lack it, returns a zone that selects its hosts by the label {@code
     * topology.kubernetes.io/zone}.
     */
    public Zone zone(String name) {
        return zones.stream()
                .filter(zone -> zone.name().equals(name))
                .findFirst()
                .orElseGet(() -> new Zone(name, 1, null));
    }

    /**
     * A hash of all settings that go into the pods of this zone, without volume settings and other zones. The operator
     * writes it on a node's volume claim once the node runs, to know later that these settings have worked.
     */
    public String mark(String zone) {
        var pods = new ZoneSettings(
                rendering,
                image,
                zone(zone).resourcesOr(resources),
                config,
                pod,
                "",
                null,
                List.of(new Zone(zone, 1, zone(zone).nodeSelector())),
                users,
                null,
                null,
                storeClaims,
                architecture);
        return MARKS.get(pods);
    }

    /**
     * Whether volume claims carry the label {@code app.kubernetes.io/instance}, as in clusters that the first release
     * created. Newer clusters omit it, because some deployment tools would delete a leftover claim with this label.
     */
    boolean claimsNameTheirInstance() {
        return claims == null;
    }

    /**
     * Whether pods are still built the way the operator's first release built them. That way is kept so that an update
     * of the operator alone restarts no node.
     */
    boolean isFirstRendering() {
        return rendering < 2;
    }

    /**
     * Whether Kubernetes keeps the last lines of the log of a container that failed, to show them in the pod's status.
     */
    boolean keepsLastWords() {
        return rendering >= 3;
    }

    /** Whether pods mount the Secret with the keys. Nodes that are too old for it ignore the mount. */
    public boolean mountsKeys() {
        return rendering >= KEYS_RENDERING;
    }

    /** Whether pods have the variables of {@link CpuSizing}. */
    boolean declaresCpu() {
        return rendering >= 6;
    }

    /** Whether {@code kubectl logs} chooses the node's container, even if a sidecar was injected before it. */
    boolean namesDefaultContainer() {
        return rendering >= 6;
    }

    /** Whether pods declare the port of the single endpoint. Nodes of release 0.1.0 do not listen there. */
    public boolean hasSingleEndpoint() {
        return rendering >= 4 && !WITHOUT_ENDPOINT.matcher(image).matches();
    }

    /**
     * The settings that differ from {@code wanted} and need a restart of the nodes, by the names of the fields in the
     * spec.
     */
    public List<String> differences(ZoneSettings wanted) {
        var names = new ArrayList<String>();
        addIf(names, !image.equals(wanted.image), "image " + image + " → " + wanted.image);
        addIf(names, !resources.equals(wanted.resources), "resources");
        addIf(
                names,
                zones.stream()
                        .anyMatch(zone -> !Objects.equals(
                                zone.resources(), wanted.zone(zone.name()).resources())),
                "zones[].resources");
        addIf(names, !config.equals(wanted.config), "config");
        String restart = wanted.pod.annotations().get(RESTARTED_AT);
        boolean isRestart = restart != null && !restart.equals(pod.annotations().get(RESTARTED_AT));
        addIf(names, !pod.equals(wanted.pod), isRestart ? "a restart was requested" : "pod");
        addIf(names, !storeClaims.equals(wanted.storeClaims), "store.claimName");
        addIf(names, !selectors().equals(wanted.selectors()) && sameZones(wanted), "zones[].nodeSelector");
        addIf(names, users != wanted.users, "the pods' user ID");
        addIf(names, !Objects.equals(architecture, wanted.architecture), "the CPU architecture that pods ask for");
        IntStream.range(Math.min(rendering, wanted.rendering), Math.max(rendering, wanted.rendering))
                .forEach(earlier -> names.add(novelty(earlier + 1)));
        return names;
    }

    /** What this version of the rules for building pods has changed. */
    private static String novelty(int rendering) {
        return switch (rendering) {
            case 2 -> "the name of the settings file and the annotation for the Cluster Autoscaler";
            case 3 -> "the terminationMessagePolicy that keeps the last log lines of a failed node";
            case 4 -> "the port of the single endpoint";
            case 5 -> "the mount of the keys for TLS";
            case 6 -> "the sizing of threads by the CPU request and the default container for kubectl";
            default -> "version " + rendering + " of the pod template";
        };
    }

    private boolean sameZones(ZoneSettings wanted) {
        return selectors().keySet().equals(wanted.selectors().keySet());
    }

    private Map<String, Optional<Map<String, String>>> selectors() {
        var selectors = new TreeMap<String, Optional<Map<String, String>>>();
        zones.forEach(zone -> selectors.put(zone.name(), Optional.ofNullable(zone.nodeSelector())));
        return selectors;
    }

    private static void addIf(List<String> names, boolean differs, String name) {
        if (differs) {
            names.add(name);
        }
    }
}
