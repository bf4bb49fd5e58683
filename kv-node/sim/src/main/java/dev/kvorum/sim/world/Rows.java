package dev.kvorum.sim.world;

/**
 * The ring and buckets that one node uses: the newest ones that have reached it from the authority. They survive a
 * restart, but not the loss of the node's volume.
 */
public final class Rows {

    private final Node node;
    private final World world;
    private Decided current;

    Rows(Node node, World world) {
        this.node = node;
        this.world = world;
        this.current = world.founded();
    }

    public Decided current() {
        return current;
    }

    void onBegin() {
        if (node.has(ShellFlaw.STALE_RING_AFTER_RESTART)) {
            current = world.founded();
        }
        long untilAgreementMs =
                world.healing().agreementFromMs() - world.schedule().nowMs();
        if (untilAgreementMs > 0) {
            // Nodes hear of a new feature level at different times.
            node.later((untilAgreementMs + 100L * node.index()) * 1_000, () -> node.tell(current.told(world)));
        }
    }

    /** Called when a decision of the authority reaches this node. The node ignores it if it has a newer one. */
    public void adopt(Decided newer) {
        if (node.isServing()) {
            node.run(node.life(), () -> take(newer));
        }
    }

    private void take(Decided newer) {
        if (newer.number() <= current.number()) {
            return;
        }
        world.tell(node, () -> "adopts " + newer.number() + ": " + newer.ring() + " " + newer.rows());
        current = newer;
        node.tell(newer.told(world));
    }

    /**
     * Called when the node starts on a new volume, with the decision in which that volume is registered. An older one
     * would say that the node is complete in its shards, although their data are gone.
     */
    void begin(Decided registered) {
        if (!node.has(ShellFlaw.NEW_VOLUME_UNDER_OLD_ROWS)) {
            current = registered;
        }
    }

    void onRingBehind(int ahead) {
        if (node.has(ShellFlaw.RING_BEHIND_IGNORED)) {
            return;
        }
        Node source = world.nodes().get(ahead);
        node.later(2 * world.network().delayUs(), () -> {
            if (world.network().isOpenBothWays(node.index(), ahead)) {
                adopt(source.decided());
            }
        });
    }
}
