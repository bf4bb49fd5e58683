package dev.kvorum.core.ring;

/** Whether the programs of a bucket may span slots, and if so, which commands of a pipeline keep their order. */
public enum CrossSlot {
    OFF,
    /** All commands of a connection take effect in their order, as in Redis. */
    ORDER_BY_CONNECTION,
    /** Only commands on the same key do, while transactions and scripts keep their place among all. */
    ORDER_BY_KEY;

    /** Parses the setting {@code pipelineOrder}. */
    public static CrossSlot ofOrder(String text) {
        return switch (text) {
            case "connection" -> ORDER_BY_CONNECTION;
            case "key" -> ORDER_BY_KEY;
            default -> throw new IllegalArgumentException("pipelineOrder is \"" + text + "\"; use connection or key");
        };
    }
}
