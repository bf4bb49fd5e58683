package dev.kvorum.e2e.ground;

/**
 * A node of a cluster, from one start of its process to its end.
 *
 * @param name of its pod, {@code <cluster>-<zone>-<ordinal>}
 * @param process what runs it now; another one after each restart
 * @param address at which tests can reach the node
 */
public record Node(String name, String process, String address) {

    /** The zone's name; clusters are named without a dash here. */
    public String zone() {
        return name.substring(name.indexOf('-') + 1, name.lastIndexOf('-'));
    }
}
