package dev.kvorum.charts.stand;

import dev.kvorum.crds.KVCluster;
import dev.kvorum.operator.act.Actor;
import dev.kvorum.operator.act.Announcer;
import dev.kvorum.operator.act.Api;
import dev.kvorum.operator.act.ClusterMeter;
import dev.kvorum.operator.act.KubernetesApi;
import dev.kvorum.operator.backups.BackupWatches;
import dev.kvorum.operator.backups.JobActor;
import dev.kvorum.operator.config.OperatorSettings;
import dev.kvorum.operator.desired.Blueprint;
import dev.kvorum.operator.lead.Leadership;
import dev.kvorum.operator.lead.LeaseHealth;
import dev.kvorum.operator.node.NodeAdmin;
import dev.kvorum.operator.node.Sessions;
import dev.kvorum.operator.observe.Advisor;
import dev.kvorum.operator.observe.LoadPoller;
import dev.kvorum.operator.observe.NodePoller;
import dev.kvorum.operator.observe.Observer;
import dev.kvorum.operator.plan.Planner;
import dev.kvorum.operator.plan.Site;
import dev.kvorum.operator.reconcile.ClusterLoop;
import dev.kvorum.operator.reconcile.KVClusterReconciler;
import dev.kvorum.operator.reconcile.OperatorMetrics;
import dev.kvorum.operator.reconcile.OtherKinds;
import dev.kvorum.operator.reconcile.Wiring;
import dev.kvorum.operator.users.UserActor;
import dev.kvorum.operator.users.UserReconciler;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.javaoperatorsdk.operator.Operator;
import io.javaoperatorsdk.operator.api.config.ControllerConfigurationOverrider;
import io.javaoperatorsdk.operator.processing.retry.GenericRetry;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.quarkus.runtime.ShutdownEvent;
import io.quarkus.runtime.StartupEvent;
import java.time.Duration;
import java.time.InstantSource;
import java.util.concurrent.atomic.AtomicInteger;
import org.eclipse.microprofile.health.HealthCheckResponse;

/** One operator inside the test's JVM, wired without Quarkus, with its own client and metrics. */
public final class StandOperator implements AutoCloseable {

    private final MeterRegistry meters = new SimpleMeterRegistry();
    private final AtomicInteger exits = new AtomicInteger();
    private final ClusterMeter clusters;
    private final KubernetesClient client;
    private final Leadership leadership;
    private final Operator operator;
    private final NodePoller poller;
    private final LoadPoller load;
    private final UserReconciler users;
    private final BackupWatches backups;
    private final Sessions sessions = new Sessions();

    /**
     * Wires an operator to the API server at {@code url}, without starting it.
     *
     * @param namespace the only namespace to watch; empty for all
     */
    StandOperator(OperatorSettings settings, Duration resync, String namespace, String url, StandNodes nodes) {
        clusters = new ClusterMeter(meters);
        client = new KubernetesClientBuilder()
                .withConfig(config(settings.identity().orElseThrow(), url))
                .build();
        leadership = new Leadership(settings, meters, client, exits::incrementAndGet);
        poller = new NodePoller(nodes, settings);
        load = new LoadPoller(nodes);
        var api = new KubernetesApi(client, meters, leadership);
        users = new UserReconciler(client, new UserActor(api, nodes, sessions, leadership), settings);
        var jobs = new JobActor(api, nodes.jobs, sessions, leadership, new Announcer(api, clusters));
        backups = new BackupWatches(client, jobs, settings);
        operator = new Operator(overrider -> {
            overrider
                    .withKubernetesClient(client)
                    .withCloseClientOnStop(false)
                    .withMetrics(new OperatorMetrics(meters, clusters, users))
                    .withCacheSyncTimeout(Duration.ofSeconds(1));
            Wiring.configure(overrider);
        });
        ClusterLoop loop = loop(settings, nodes, api);
        var others = new OtherKinds(users, backups);
        operator.register(
                new KVClusterReconciler(loop, poller, load, leadership, others),
                controller -> configure(controller, resync, namespace));
    }

    private static void configure(
            ControllerConfigurationOverrider<KVCluster> controller, Duration resync, String namespace) {
        controller
                .withReconciliationMaxInterval(resync)
                .withRetry(new GenericRetry()
                        .setInitialInterval(100)
                        .setIntervalMultiplier(1.2)
                        .setMaxInterval(500)
                        .withoutMaxAttempts());
        if (!namespace.isEmpty()) {
            controller.settingNamespace(namespace);
        }
    }

    private ClusterLoop loop(OperatorSettings settings, NodeAdmin nodes, Api api) {
        var site = new Site(settings.nodeImage(), new Blueprint.Site(settings.namespace(), settings.adminPort()));
        return new ClusterLoop(
                new Observer(poller, settings, sessions, new Advisor(nodes, settings, load)),
                new Planner(site),
                new Actor(api, nodes, settings, sessions, leadership),
                new Announcer(api, clusters),
                InstantSource.system());
    }

    private static Config config(String name, String url) {
        return new ConfigBuilder(Config.empty())
                .withMasterUrl(url)
                .withNamespace("default")
                .withUserAgent(name)
                .build();
    }

    /** Starts the operator, and waits up to a second for its caches to fill. */
    public void start() {
        operator.start();
        leadership.onStart(new StartupEvent());
    }

    public boolean leads() {
        return meters.get("kvorum.operator.leading").gauge().value() == 1;
    }

    /** Whether the operator's readiness probe would succeed: its caches are filled, and it knows who leads. */
    public boolean isReady() {
        return operator.getRuntimeInfo().isStarted()
                && operator.getRuntimeInfo().allEventSourcesAreHealthy()
                && lease().getStatus() == HealthCheckResponse.Status.UP;
    }

    /** The result of the operator's readiness check for the Lease. */
    public HealthCheckResponse lease() {
        return new LeaseHealth(leadership).call();
    }

    /** How many passes have succeeded so far. */
    public double passes() {
        return meters.get("kvorum.operator.reconcile.passes")
                .tag("outcome", "succeeded")
                .counter()
                .count();
    }

    /** Writes to the API server so far. */
    public double writes() {
        return meters.get("kvorum.operator.writes").counter().count();
    }

    /** How often the operator tried to end its process. */
    public int exits() {
        return exits.get();
    }

    /** Shuts the operator down as SIGTERM would: it stops reconciling, and then releases the Lease. */
    @Override
    public void close() {
        leadership.onStop(new ShutdownEvent());
        users.stop();
        backups.stop();
        operator.stop();
        poller.stop();
        load.stop();
        leadership.onStopped(new ShutdownEvent());
        client.close();
    }
}
