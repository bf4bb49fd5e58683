package dev.kvorum.e2e.ground;

/**
 * What a test may need from its ground, the Kubernetes cluster on which it runs, beyond reading and writing objects.
 */
public enum Ability {
    /** Tests can run {@code ./kvorum up}, {@code status}, {@code put} and the like. */
    LAUNCHER("only the stand-in is driven by the launcher"),
    /** Ends the process of a node, as {@code kill -9} does. */
    KILL_NODE("the processes of the nodes cannot be reached from here"),
    /** Stops the process of a node for a while, as {@code kill -STOP} does. */
    FREEZE_NODE("the processes of the nodes cannot be reached from here"),
    /** There is room for a cluster of six nodes. */
    SIX_NODES("there is no room for six nodes"),
    /** Everything in a zone ends at once, and comes back later. */
    ZONE_AWAY("its machines cannot be switched off from here"),
    /** A zone runs on, cut off from the others. */
    PARTITION("its network cannot be cut from here"),
    /** Kubelets are restarted. */
    RESTART_KUBELET("it has no kubelets, or they cannot be reached from here"),
    /** Tests can kill the operator, and another one takes over. */
    KILL_OPERATOR("its operator cannot be ended from here"),
    /** Two operators run, of which one leads. */
    TWO_OPERATORS("only one operator runs there"),
    /** Tests can connect to pod addresses directly. */
    POD_NETWORK("its pods are reached by port-forward alone"),
    /** The operator was installed by the Helm chart. */
    CHART("its operator did not come with the chart, or Helm is not installed"),
    /** Tests can start client pods with {@code sh}, {@code wget} and {@code nc}. */
    CLIENT_POD("it runs no pods of ours, or busybox without libraries is not installed"),
    /** Pods are real containers, which a kubelet starts from images. */
    CONTAINERS("its pods are plain processes");

    private final String absence;

    Ability(String absence) {
        this.absence = absence;
    }

    /** The reason to print when a test is skipped for lack of this ability. */
    String absence() {
        return absence;
    }
}
