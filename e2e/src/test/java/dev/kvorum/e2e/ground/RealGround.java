package dev.kvorum.e2e.ground;

import dev.kvorum.testkit.Shell;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * Runs the tests on an existing Kubernetes cluster, whose kubeconfig file is named by {@code KVORUM_E2E_KUBECONFIG}.
 * CONTRIBUTING.md explains the variables that say what else the tests can do there.
 */
final class RealGround implements InstalledGround {

    private static final String FAULTS = "KVORUM_E2E_MACHINES";
    private static final String LOAD = "KVORUM_E2E_LOAD";
    static final boolean HAS_FAULTS = GroundKind.setting(FAULTS).isPresent();
    static final boolean LOADS_IMAGES = HAS_FAULTS || GroundKind.setting(LOAD).isPresent();
    static final boolean IS_ROUTED = HAS_FAULTS || "true".equals(System.getenv("KVORUM_E2E_ROUTED"));

    private final Path home;
    private final Machines machines;
    private final Forwards forwards;
    private final Delivery.Chart chart;
    private final Delivery delivery;

    RealGround(Path home) {
        this.home = home;
        Kubectl kubectl =
                new Kubectl(Path.of(GroundKind.setting("KVORUM_E2E_KUBECONFIG").orElseThrow()));
        this.machines = new Machines(GroundKind.setting(FAULTS).orElse("false"), kubectl);
        this.chart = new Delivery.Chart(kubectl, home);
        this.delivery = Delivery.Chart.isHere() ? chart : new Delivery.Kustomize(kubectl, home);
        this.forwards = new Forwards(kubectl);
        for (String zone : List.of("zone-a", "zone-b", "zone-c")) {
            if (IS_ROUTED && machines.inZone(zone).isEmpty()) {
                throw new AssertionError("the tests need a host with the label topology.kubernetes.io/zone=" + zone);
            }
        }
        if (LOADS_IMAGES) {
            InstalledGround.images(home).forEach(this::load);
        }
        install(delivery);
    }

    @Override
    public Kubectl cli() {
        return machines.kubectl();
    }

    @Override
    public String door(Node node) {
        return IS_ROUTED ? node.address() : forwards.address(node);
    }

    @Override
    public String exampleFile() {
        return IS_ROUTED ? "kvcluster.yaml" : "one-node.yaml";
    }

    @Override
    public Path home() {
        return home;
    }

    @Override
    public Shell.Result helm(String... arguments) {
        return chart.helm(arguments);
    }

    @Override
    public void load(Path archive) {
        String command = GroundKind.setting(LOAD).orElse("\"$" + FAULTS + "\" load");
        Shell.of("sh", "-c", command + " \"$1\"", LOAD, archive.toString())
                .runWithin(Duration.ofMinutes(3))
                .mustSucceed();
    }

    /** Clients connect through the KVCluster's Service here, because a replaced pod gets a new address. */
    @Override
    public List<String> doors(String cluster) {
        return List.of(read("{.spec.clusterIP}", "service", cluster + "-kv").strip());
    }

    @Override
    public void signal(String name, List<Node> nodes) {
        machines.signal(name, nodes.stream().map(Node::process).toList());
    }

    @Override
    public void takeAway(String zone) {
        machines.inZone(zone).forEach(machine -> machines.tell("kill-node", machine));
    }

    @Override
    public void bringBack(String zone) {
        machines.inZone(zone).forEach(machine -> machines.tell("start-node", machine));
    }

    @Override
    public void cutOff(String zone) {
        machines.tell("partition", zone);
    }

    @Override
    public void heal() {
        machines.tell("heal");
    }

    @Override
    public void restartKubelet(String zone) {
        machines.inZone(zone).forEach(machines::restartKubelet);
    }

    @Override
    public Hosts hosts() {
        return new Hosts(machines);
    }

    @Override
    public void close() {
        forwards.close();
        remove(delivery);
    }
}
