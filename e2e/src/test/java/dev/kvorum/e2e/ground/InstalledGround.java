package dev.kvorum.e2e.ground;

import dev.kvorum.testkit.Shell;
import java.util.List;
import java.util.Optional;

/** A ground on which the tests have installed the operator. The methods delegate to its {@link Installation}. */
interface InstalledGround extends Ground {

    Installation installation();

    @Override
    default Shell.Result kubectl(String... arguments) {
        return installation().kubectl(arguments);
    }

    @Override
    default PortForward forward(String namespace, String target) {
        return installation().forward(namespace, target);
    }

    @Override
    default PodLog follow(String namespace, String pod) {
        return installation().follow(namespace, pod);
    }

    @Override
    default List<Node> nodes(String cluster) {
        return installation().nodes(cluster);
    }

    @Override
    default Optional<Node> successor(Node former) {
        return installation().node(former.name()).filter(now -> !now.process().equals(former.process()));
    }

    @Override
    default long startedMs(Node node) {
        return installation().startedMs(node);
    }

    @Override
    default String operator() {
        return installation().leader();
    }

    @Override
    default void configureOperator(String... variables) {
        installation().configure(variables);
    }

    @Override
    default void killOperator() {
        installation().killLeader();
    }
}
