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
    private final Installation installation;

    RealGround(Path home) {
        this.home = home;
        Kubectl kubectl =
                new Kubectl(Path.of(GroundKind.setting("KVORUM_E2E_KUBECONFIG").orElseThrow()));
        this.machines = new Machines(GroundKind.setting(FAULTS).orElse("false"), kubectl);
        this.chart = new Delivery.Chart(kubectl, home);
        this.installation = new Installation(
                kubectl, Delivery.Chart.isHere() ? chart : new Delivery.Kustomize(kubectl, home), Node::address);
        if (GroundKind.setting(FAULTS).isPresent()) {
            Installation.images(home).forEach(this::load);
        }
        installation.install();
    }

    @Override
    public Installation installation() {
        return installation;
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

    @Override
    public String example(String cluster, int replicas) {
        return Example.THREE_ZONES.manifest(home, cluster, replicas);
    }

    /** Clients connect through the KVCluster's Service here, because a replaced pod gets a new address. */
    @Override
    public List<String> doors(String cluster) {
        return List.of(kubectl("get", "service", cluster + "-kv", "-o", "jsonpath={.spec.clusterIP}")
                .mustSucceed()
                .out()
                .strip());
    }

    @Override
    public void kill(List<Node> nodes) {
        machines.signal("KILL", nodes.stream().map(Node::process).toList());
    }

    @Override
    public void askToEnd(Node node) {
        machines.signal("TERM", List.of(node.process()));
    }

    @Override
    public void freeze(Node node) {
        machines.signal("STOP", List.of(node.process()));
    }

    @Override
    public void thaw(Node node) {
        machines.signal("CONT", List.of(node.process()));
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
        installation.remove();
    }
}
