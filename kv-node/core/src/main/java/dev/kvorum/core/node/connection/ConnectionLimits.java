package dev.kvorum.core.node.connection;

/** The node's settings of these names. */
public interface ConnectionLimits {
    int respPipelineDepth();

    int outputBufferBytes();

    int halfRequestTimeoutMs();

    int idleTimeoutMs();
}
