package dev.kvorum.operator.desired;

import dev.kvorum.crds.spec.PodSettings.Variable;
import dev.kvorum.crds.spec.Resources;
import dev.kvorum.crds.spec.Zone;
import dev.kvorum.operator.desired.store.StoreVolume;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.ContainerPort;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.EnvVarBuilder;
import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.Lifecycle;
import io.fabric8.kubernetes.api.model.LifecycleBuilder;
import io.fabric8.kubernetes.api.model.Probe;
import io.fabric8.kubernetes.api.model.ProbeBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import io.fabric8.kubernetes.api.model.ResourceRequirementsBuilder;
import io.fabric8.kubernetes.api.model.SecurityContext;
import io.fabric8.kubernetes.api.model.SecurityContextBuilder;
import io.fabric8.kubernetes.api.model.VolumeMount;
import io.fabric8.kubernetes.api.model.VolumeMountBuilder;
import java.time.Duration;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The container in which a node runs. */
public final class NodeContainer {

    /** How long Services may go on routing new connections to a pod that has become unready. */
    public static final Duration ROUTING_DELAY = Duration.ofSeconds(5);

    static final String DATA = "data";
    static final String CONFIG = "config";
    static final String ADMIN = "admin";
    static final String KEYS = "keys";
    static final String SCRATCH = "tmp";

    private static final String DATA_PATH = "/var/lib/kvorum";
    private static final String CONFIG_PATH = "/etc/kvorum";
    private static final String ADMIN_PATH = "/etc/kvorum-admin";
    private static final String KEYS_PATH = "/etc/kvorum-keys";

    /** It lacks the usual prefix, because older nodes exit on a {@code KVORUM_} variable that they do not know. */
    private static final String KEYS_VARIABLE = "KV_NODE_KEYS";

    private NodeContainer() {}

    static Container of(Blueprint blueprint, Zone zone) {
        ZoneSettings zoneSettings = blueprint.zoneSettings(zone.name());
        Resources resources = zone.resourcesOr(zoneSettings.resources());
        List<Variable> ofUser = zoneSettings.pod().env();
        List<Variable> variables = zoneSettings.declaresCpu() ? CpuSizing.variables(resources, ofUser) : ofUser;
        return new ContainerBuilder()
                .withName(ClusterRef.CONTAINER)
                .withImage(zoneSettings.image())
                .withImagePullPolicy("IfNotPresent")
                .withEnv(environment(blueprint.cluster(), zone))
                .addAllToEnv(zoneSettings.mountsKeys() ? List.of(variable(KEYS_VARIABLE, KEYS_PATH)) : List.of())
                .addAllToEnv(zoneSettings.ofStores(StoreVolume::variable))
                .addAllToEnv(variables.stream()
                        .map(own -> variable(own.name(), own.value()))
                        .toList())
                .withPorts(ports(blueprint, zoneSettings))
                .withVolumeMounts(mounts())
                .addAllToVolumeMounts(zoneSettings.mountsKeys() ? List.of(mount(KEYS, KEYS_PATH)) : List.of())
                .addAllToVolumeMounts(zoneSettings.ofStores(StoreVolume::mount))
                .withResources(resources(resources))
                // The admin API answers even before the store is open, so 600 s of silence mean a hung process.
                .withStartupProbe(probe("/health/started", 1, 600))
                .withLivenessProbe(probe("/health/live", 10, 6))
                .withReadinessProbe(probe("/health/ready", 1, 3))
                .withLifecycle(lifecycle())
                .withSecurityContext(locked())
                .withTerminationMessagePolicy(zoneSettings.keepsLastWords() ? "FallbackToLogsOnError" : null)
                .build();
    }

    private static List<VolumeMount> mounts() {
        return List.of(
                mount(CONFIG, CONFIG_PATH), mount(ADMIN, ADMIN_PATH), mount(DATA, DATA_PATH), mount(SCRATCH, "/tmp"));
    }

    private static List<ContainerPort> ports(Blueprint blueprint, ZoneSettings zoneSettings) {
        return Arrays.stream(Doors.values())
                .filter(door -> door != Doors.ENDPOINT || zoneSettings.hasSingleEndpoint())
                .map(door -> door.containerPort(blueprint.site()))
                .toList();
    }

    /**
     * Delays SIGTERM until Services no longer route to the pod. Soon after SIGTERM a node accepts no connections any
     * more, so new clients would see errors.
     */
    private static Lifecycle lifecycle() {
        return new LifecycleBuilder()
                .withNewPreStop()
                .withNewSleep(ROUTING_DELAY.toSeconds())
                .endPreStop()
                .build();
    }

    private static SecurityContext locked() {
        return new SecurityContextBuilder()
                .withAllowPrivilegeEscalation(false)
                .withReadOnlyRootFilesystem(true)
                .withNewCapabilities()
                .withDrop("ALL")
                .endCapabilities()
                .build();
    }

    private static ResourceRequirements resources(Resources resources) {
        return new ResourceRequirementsBuilder()
                .withRequests(amounts(resources.requests()))
                .withLimits(amounts(resources.limits()))
                .build();
    }

    private static List<EnvVar> environment(ClusterRef cluster, Zone zone) {
        return List.of(
                variable("KVORUM_CONFIG", CONFIG_PATH + "/" + NodeConfigMap.SETTINGS),
                new EnvVarBuilder()
                        .withName("KVORUM_NAME")
                        .withNewValueFrom()
                        .withNewFieldRef("v1", "metadata.name")
                        .endValueFrom()
                        .build(),
                variable("KVORUM_ZONE", zone.domain()),
                variable("KVORUM_ADVERTISE_HOST", cluster.host("$(KVORUM_NAME)")),
                variable("KVORUM_DATA_DIR", DATA_PATH),
                variable("KVORUM_ADMIN_TOKEN_FILE", ADMIN_PATH + "/" + AdminSecret.TOKEN));
    }

    private static EnvVar variable(String name, @Nullable String value) {
        return new EnvVarBuilder().withName(name).withValue(value).build();
    }

    private static VolumeMount mount(String volume, String path) {
        return new VolumeMountBuilder().withName(volume).withMountPath(path).build();
    }

    private static Probe probe(String path, int periodSeconds, int failures) {
        return new ProbeBuilder()
                .withNewHttpGet()
                .withPath(path)
                .withNewPort(Doors.ADMIN.portName())
                .withScheme("HTTP")
                .endHttpGet()
                .withPeriodSeconds(periodSeconds)
                .withTimeoutSeconds(2)
                .withFailureThreshold(failures)
                .build();
    }

    private static Map<String, Quantity> amounts(Resources.Amounts amounts) {
        var quantities = new LinkedHashMap<String, Quantity>();
        put(quantities, "cpu", amounts.cpu());
        put(quantities, "memory", amounts.memory());
        return quantities;
    }

    private static void put(Map<String, Quantity> quantities, String name, @Nullable IntOrString amount) {
        if (amount != null) {
            quantities.put(name, new Quantity(String.valueOf(amount.getValue())));
        }
    }
}
