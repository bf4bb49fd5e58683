package dev.kvorum.e2e.ground;

import dev.kvorum.testkit.Shell;
import java.nio.file.Path;
import java.util.List;

/**
 * Runs the tests on an existing Kubernetes cluster, whose kubeconfig file is named by {@code KVORUM_E2E_KUBECONFIG}.
 * Its pods must be reachable from this computer. {@code KVORUM_E2E_MACHINES} may name a script that loads images onto
 * its hosts and injects faults there.
 */
final class RealGround implements InstalledGround {

    static final String FAULTS = "KVORUM_E2E_MACHINES";

    private final Path home;
    private final Machines machines;
    private final Delivery.Chart chart;
    private final Delivery delivery;

    RealGround(Path home) {
        this.home = home;
        Kubectl kubectl =
                new Kubectl(Path.of(GroundKind.setting("KVORUM_E2E_KUBECONFIG").orElseThrow()));
        this.machines = new Machines(GroundKind.setting(FAULTS).orElse("false"), kubectl);
        this.chart = new Delivery.Chart(kubectl, home);
        this.delivery = Delivery.Chart.isHere() ? chart : new Delivery.Kustomize(kubectl, home);
        if (GroundKind.setting(FAULTS).isPresent()) {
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
        return node.address();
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
        machines.tell("load", archive.toString());
    }

    /** Clients connect through the KVCluster's Service here, because a replaced pod gets a new address. */
    @Override
    public List<String> doors(String cluster) {
        return List.of(run("get", "service", cluster + "-kv", "-o", "jsonpath={.spec.clusterIP}")
                .strip());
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
        remove(delivery);
    }
}
