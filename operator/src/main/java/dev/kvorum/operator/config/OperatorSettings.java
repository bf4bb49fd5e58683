package dev.kvorum.operator.config;

import io.smallrye.config.ConfigMapping;
import io.smallrye.config.WithDefault;
import java.time.Duration;
import java.util.Optional;

/**
 * Settings of the operator, as properties {@code kvorum.operator.*} or environment variables {@code KVORUM_OPERATOR_*}.
 */
@ConfigMapping(prefix = "kvorum.operator")
public interface OperatorSettings {

    /** Container image of the nodes, for a KVCluster whose spec names none. */
    String nodeImage();

    /** The only CPU architecture of that image, which its pods then ask for. Empty if they may run on any host. */
    Optional<String> nodeArchitecture();

    /**
     * The namespace in which the operator runs. Network policies allow connections from this namespace to the nodes'
     * admin port.
     */
    @WithDefault("${POD_NAMESPACE:kvorum-system}")
    String namespace();

    /** Port of the nodes' admin API. */
    @WithDefault("9600")
    int adminPort();

    /**
     * Whether the platform assigns the user id of pods, as OpenShift does. Such a platform refuses pods that name a
     * user id themselves.
     */
    @WithDefault("false")
    boolean assignedUsers();

    /** Pause between two polls of a node while the condition Progressing of its KVCluster is True. */
    @WithDefault("PT0.2S")
    Duration pollWhileSettling();

    /** Pause between two polls of a node while the condition Progressing of its KVCluster is False. */
    @WithDefault("PT3S")
    Duration pollAtRest();

    /** How long a certificate that the operator signs for the doors is valid. It is renewed after a third of that. */
    @WithDefault("P365D")
    Duration certificateLife();

    /** How long a new CA is published beside the former one before it signs. */
    @WithDefault("P30D")
    Duration caOverlap();

    /**
     * Whether to elect a leader, so that only the operator that holds the Lease acts. Needed as soon as two operators
     * run.
     */
    @WithDefault("false")
    boolean leaderElection();

    /** Name of this operator in the Lease. If it is not set, the operator makes up a random name at start. */
    @WithDefault("${POD_NAME:}")
    Optional<String> identity();

    /** The Lease that decides which operator leads. */
    Lease lease();

    /**
     * Name and times of the Lease. The retry period must be shorter than the renew deadline, and the renew deadline
     * shorter than the duration.
     */
    interface Lease {

        /** Name of the Lease object, in the operator's own namespace. */
        @WithDefault("kvorum-operator")
        String name();

        /** How long another operator must see no renewal before it may take the Lease. */
        @WithDefault("PT60S")
        Duration duration();

        /** How long the leader may fail to renew the Lease before it ends its own process. */
        @WithDefault("PT45S")
        Duration renewDeadline();

        /** Pause between two attempts to take or renew the Lease. */
        @WithDefault("PT2S")
        Duration retryPeriod();
    }
}
