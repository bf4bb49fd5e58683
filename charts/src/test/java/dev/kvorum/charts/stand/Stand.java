package dev.kvorum.charts.stand;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.kvorum.local.api.ApiServer;
import dev.kvorum.local.api.Guard;
import dev.kvorum.local.controllers.ControlLoop;
import dev.kvorum.local.json.Json;
import dev.kvorum.local.launch.Groundwork;
import dev.kvorum.local.objects.Agent;
import dev.kvorum.local.objects.Meta;
import dev.kvorum.local.objects.Objects;
import dev.kvorum.local.resources.ResourceTypes;
import dev.kvorum.local.store.ObjectStore;
import dev.kvorum.operator.config.OperatorSettings;
import io.smallrye.config.PropertiesConfigSource;
import io.smallrye.config.SmallRyeConfigBuilder;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A small Kubernetes inside the test's JVM, against which tests run operators. It has an API server, controllers and
 * fake kubelets.
 */
public final class Stand implements AutoCloseable {

    /** Name of the operators' Lease, in {@link #NAMESPACE}. */
    public static final String LEASE = "kvorum-operator";

    /** The namespace in which the test's operators run and keep their Lease. */
    public static final String NAMESPACE = "kube-system";

    private static final Duration RESYNC = Duration.ofMinutes(2);

    private static final String SERVICE_MONITORS = """
            metadata: {name: servicemonitors.monitoring.coreos.com}
            spec:
              group: monitoring.coreos.com
              scope: Namespaced
              names: {kind: ServiceMonitor, plural: servicemonitors, singular: servicemonitor}
              versions:
              - name: v1
                served: true
                storage: true
                schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}
            """;

    private final StandNodes nodes;
    private final ApiServer server;
    private final Agent user;
    private final ControlLoop controllers;
    private final StandKubelet kubelet;

    public Stand(Path state, Guard guard) throws IOException {
        server = new ApiServer(0);
        var objects =
                new Objects(new ObjectStore(state.resolve("objects")), new ResourceTypes(), InstantSource.system());
        Groundwork.lay(objects);
        user = new Agent(objects, "user");
        user.create("customresourcedefinitions.apiextensions.k8s.io", Json.parseObject(SERVICE_MONITORS));
        nodes = new StandNodes(new StandJobs(user));
        controllers = ControlLoop.start(objects, state.resolve("volumes"));
        kubelet = StandKubelet.start(new Agent(objects, "kubelet"), nodes);
        server.start(objects, (pod, run) -> Optional.empty(), guard);
    }

    /**
     * Creates an operator, not started yet, that watches all namespaces. It uses {@code name} as its identity in the
     * Lease and as its HTTP user agent.
     */
    public StandOperator operator(String name) {
        return operator(name, RESYNC);
    }

    /**
     * Creates an operator, not started yet, that reconciles each cluster after {@code resync} even without an event.
     */
    public StandOperator operator(String name, Duration resync) {
        return new StandOperator(settings(name, LEASE), resync, "", server.url(), nodes);
    }

    /**
     * Creates an operator, not started yet, that watches only this namespace. The operator and its Lease are named
     * after the namespace.
     */
    public StandOperator operatorOf(String namespace) {
        return new StandOperator(settings(namespace, namespace), RESYNC, namespace, server.url(), nodes);
    }

    /** The settings of the Helm chart, but with shorter times, for the operator and the Lease of these names. */
    private static OperatorSettings settings(String pod, String lease) {
        Map<String, String> properties = Map.of(
                "kvorum.operator.node-image", "kvorum/kv-node:0.1.0",
                "kvorum.operator.namespace", NAMESPACE,
                "kvorum.operator.poll-while-settling", "PT0.02S",
                "kvorum.operator.poll-at-rest", "PT0.1S",
                "kvorum.operator.leader-election", "true",
                "kvorum.operator.identity", pod,
                "kvorum.operator.lease.name", lease,
                "kvorum.operator.lease.duration", "PT10S",
                "kvorum.operator.lease.renew-deadline", "PT8S",
                "kvorum.operator.lease.retry-period", "PT0.2S");
        return new SmallRyeConfigBuilder()
                .addDefaultInterceptors()
                .withSources(new PropertiesConfigSource(properties, "test"))
                .withMapping(OperatorSettings.class)
                .build()
                .getConfigMapping(OperatorSettings.class);
    }

    /**
     * A client with which tests read and change Kubernetes objects directly. Unlike the operator's requests, its calls
     * are not checked against permissions.
     */
    public Agent user() {
        return user;
    }

    /** The KVCluster {@code demo}, of the namespace {@code default}. */
    public StandCluster demo() {
        return new StandCluster(user, "default", "demo");
    }

    /**
     * Creates a namespace with this name, and returns a handle for a KVCluster of the same name in it. The KVCluster
     * itself is not created yet.
     */
    public StandCluster alone(String name) {
        ObjectNode namespace = Json.object();
        Meta.metadata(namespace).put("name", name);
        user.create("namespaces", namespace);
        return new StandCluster(user, name, name);
    }

    /** The names of the users that the fake nodes of all clusters know. */
    public List<String> usersOnNodes() {
        return nodes.userNames();
    }

    /** The name of the operator that holds the leader election's Lease; empty if none does. */
    public String leader() {
        return user.find("leases.coordination.k8s.io", NAMESPACE, LEASE)
                .map(lease -> lease.at("/spec/holderIdentity").asText())
                .orElse("");
    }

    @Override
    public void close() {
        kubelet.close();
        controllers.close();
        server.close();
    }
}
