package dev.kvorum.images;

import dev.kvorum.testkit.NodeJvm;
import java.util.ArrayList;
import java.util.List;

/**
 * The programs for which images are built, and their JVM settings. Memory sizes are fractions of the container's memory
 * limit.
 */
enum Program {
    KV_NODE(
            "kv-node",
            "A node of Kvorum, the sharded and replicated key-value store",
            "kv-node/server/target",
            "kvorum-server-[0-9][0-9.]*[.]jar"),
    OPERATOR("operator", "The operator of Kvorum: runs KVClusters", "operator/target/quarkus-app", "quarkus-run[.]jar");

    private static final List<String> ALWAYS = List.of(
            "-XX:-UsePerfData",
            "-XX:+ExitOnOutOfMemoryError",
            "-XX:+ErrorFileToStderr",
            "-Dstdout.encoding=UTF-8",
            "-Dstderr.encoding=UTF-8");

    /**
     * The operator keeps all its data in the heap, and so gets half of the memory. Its pools of threads and buffers
     * must not grow with the cores of its host. It does so little work that it uses only the C1 compiler.
     */
    private static final List<String> OF_OPERATOR = List.of(
            "-XX:+UseSerialGC", "-XX:MaxRAMPercentage=50", "-XX:ActiveProcessorCount=2", "-XX:TieredStopAtLevel=1");

    private final String programName;
    private final String description;
    private final String builtIn;
    private final String jarPattern;

    Program(String programName, String description, String builtIn, String jarPattern) {
        this.programName = programName;
        this.description = description;
        this.builtIn = builtIn;
        this.jarPattern = jarPattern;
    }

    String programName() {
        return programName;
    }

    String repository() {
        return "kvorum/" + programName;
    }

    String description() {
        return description;
    }

    /**
     * The directory of a checkout in which the build leaves the program's jar. The jars that the program needs are in
     * directories below it.
     */
    String builtIn() {
        return builtIn;
    }

    String jarPattern() {
        return jarPattern;
    }

    /** Other files that the program reads at start, as paths relative to its jar. */
    List<String> readsBesideJars() {
        return switch (this) {
            case KV_NODE -> List.of();
            case OPERATOR -> List.of("quarkus/quarkus-application.dat");
        };
    }

    /** The directory of the program in its image. */
    String home() {
        return "/opt/" + programName;
    }

    /** All JVM flags of the program, except those that contain paths. */
    List<String> settings(Machine machine) {
        var flags = new ArrayList<>(
                switch (this) {
                    case KV_NODE -> NodeJvm.join(NodeJvm.SHAPE, ALWAYS, NodeJvm.IN_CONTAINER);
                    case OPERATOR -> NodeJvm.join(NodeJvm.SHAPE, ALWAYS, OF_OPERATOR);
                });
        if (machine == Machine.ARM64) {
            // Where pages have 64 KiB, a huge page has 512 MiB. The JVM would round the heap up to that, and heap and
            // direct memory together would fill a container of 1 GiB.
            flags.removeAll(NodeJvm.HUGE_PAGES);
        }
        return List.copyOf(flags);
    }

    /** The ports that the image declares, like {@code EXPOSE} in a Dockerfile. They are only documentation. */
    List<String> ports() {
        return switch (this) {
            case KV_NODE -> List.of("8080/tcp", "6379/tcp", "6380/tcp", "7600/tcp", "7601/tcp", "7601/udp", "9600/tcp");
            case OPERATOR -> List.of("8090/tcp");
        };
    }

    /** Directories to which the program's user may write, even if no volume is mounted there. */
    List<String> writable() {
        return switch (this) {
            case KV_NODE -> List.of("/tmp", "/var/lib/kvorum");
            case OPERATOR -> List.of("/tmp");
        };
    }
}
