package dev.kvorum.e2e.ground;

import dev.kvorum.testkit.Shell;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The kinds of {@link Ground}. Each kind can tell whether it is available and what it supports without being started.
 */
enum GroundKind {
    STAND_IN("the stand-in") {
        @Override
        Optional<String> absence() {
            return Shell.has("kubectl")
                    ? Optional.empty()
                    : Optional.of("the stand-in is not here: kubectl is not installed");
        }

        @Override
        Set<Ability> abilities() {
            Set<Ability> plain = EnumSet.of(
                    Ability.LAUNCHER,
                    Ability.POD_NETWORK,
                    Ability.KILL_NODE,
                    Ability.FREEZE_NODE,
                    Ability.SIX_NODES,
                    Ability.ZONE_AWAY,
                    Ability.KILL_OPERATOR);
            boolean isRoot = "root".equals(System.getProperty("user.name"));
            if (isRoot && Shell.has("nft") && Shell.has("gcc")) {
                plain.add(Ability.LOOPBACK_FILTER);
            }
            if (isRoot && Shell.has("mkfs.ext4") && Files.exists(Path.of("/dev/loop-control"))) {
                plain.add(Ability.LOOP_DEVICES);
            }
            if (isRoot && Shell.has("tcpdump")) {
                plain.add(Ability.CAPTURE);
            }
            return plain;
        }

        @Override
        Ground start(Path home) {
            return new StandInGround(home);
        }
    },

    REAL("a real cluster") {
        @Override
        Optional<String> absence() {
            return setting("KVORUM_E2E_KUBECONFIG").isPresent()
                    ? Optional.empty()
                    : Optional.of("a real cluster is not here: KVORUM_E2E_KUBECONFIG is not set");
        }

        @Override
        Set<Ability> abilities() {
            Set<Ability> plain =
                    EnumSet.of(Ability.CONTAINERS, Ability.SIX_NODES, Ability.KILL_OPERATOR, Ability.TWO_OPERATORS);
            if (RealGround.IS_ROUTED) {
                plain.add(Ability.POD_NETWORK);
            }
            if (RealGround.LOADS_IMAGES) {
                plain.add(Ability.LOAD_IMAGES);
                ClientImage.busybox().ifPresent(_ -> plain.add(Ability.CLIENT_POD));
            }
            if (RealGround.HAS_FAULTS) {
                plain.addAll(Set.of(
                        Ability.KILL_NODE,
                        Ability.FREEZE_NODE,
                        Ability.ZONE_AWAY,
                        Ability.PARTITION,
                        Ability.HOST_FILES,
                        Ability.HOSTS,
                        Ability.RESTART_KUBELET));
            }
            if (Delivery.Chart.isHere()) {
                plain.add(Ability.CHART);
            }
            return plain;
        }

        @Override
        Ground start(Path home) {
            return new RealGround(home);
        }
    },

    K3S("K3s in a container") {
        @Override
        Optional<String> absence() {
            return K3sGround.absence();
        }

        @Override
        Set<Ability> abilities() {
            Set<Ability> plain =
                    EnumSet.of(Ability.CONTAINERS, Ability.DOCKER, Ability.KILL_OPERATOR, Ability.TWO_OPERATORS);
            ClientImage.busybox().ifPresent(_ -> plain.add(Ability.CLIENT_POD));
            return plain;
        }

        @Override
        Ground start(Path home) {
            return new K3sGround(home);
        }
    };

    /**
     * The environment variable that chooses the ground for a test run: {@code stand-in}, {@code real} or {@code k3s}.
     */
    static final String CHOICE = "KVORUM_E2E_GROUND";

    private final String label;

    GroundKind(String label) {
        this.label = label;
    }

    static GroundKind chosen() {
        String name = setting(CHOICE).orElse("stand-in");
        return Stream.of(values())
                .filter(kind -> kind.name().equals(name.toUpperCase(Locale.ROOT).replace('-', '_')))
                .findFirst()
                .orElseThrow(
                        () -> new IllegalArgumentException(CHOICE + " is " + name + "; use stand-in, real or k3s"));
    }

    /** The name of this kind of ground, as the test report prints it. */
    String label() {
        return label;
    }

    /** Why this kind of ground cannot be used on this computer; empty if it can. */
    abstract Optional<String> absence();

    abstract Set<Ability> abilities();

    /** Starts or connects to the Kubernetes cluster, and sets up the operator on it. */
    abstract Ground start(Path home);

    static Optional<String> setting(String name) {
        return Optional.ofNullable(System.getenv(name)).filter(value -> !value.isBlank());
    }
}
