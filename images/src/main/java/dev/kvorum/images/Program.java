package dev.kvorum.images;

import java.util.List;
import java.util.stream.Stream;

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

    /**
     * JVM flags that must be the same when the class archive is written and when the program starts. Otherwise the JVM
     * can use the archive only partly or not at all.
     */
    private static final List<String> SHAPE = List.of(
            "-XX:+UseSerialGC",
            "-XX:+UseCompactObjectHeaders",
            "--enable-native-access=ALL-UNNAMED",
            "--sun-misc-unsafe-memory-access=allow");

    private static final List<String> ALWAYS = List.of(
            "-XX:-UsePerfData",
            "-XX:+ExitOnOutOfMemoryError",
            "-XX:+ErrorFileToStderr",
            "-Dstdout.encoding=UTF-8",
            "-Dstderr.encoding=UTF-8");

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

    /** JVM flags that must be the same when the class archive is written and when the program starts. */
    static List<String> shape() {
        return SHAPE;
    }

    /** All JVM flags of the program, except those that contain paths. */
    List<String> settings() {
        return Stream.of(SHAPE, ALWAYS, memory(), compiler())
                .flatMap(List::stream)
                .toList();
    }

    /**
     * JVM flags for the memory. The heap of a node has its full size from the start, a quarter of the container's
     * memory. If the heap grew, or the metaspace triggered a first collection, the node would stand still for half a
     * second. The JVM allows another quarter outside the heap, where the node keeps its cached objects. The operator
     * keeps its data in the heap.
     */
    private List<String> memory() {
        return switch (this) {
            case KV_NODE -> List.of("-XX:InitialRAMPercentage=25", "-XX:MaxRAMPercentage=25", "-XX:MetaspaceSize=96m");
            case OPERATOR -> List.of("-XX:MaxRAMPercentage=50");
        };
    }

    /**
     * JVM flags for the JIT compiler. Without limits it inlines most of the replication protocol into a few huge
     * methods, and compiles them again whenever a new kind of message arrives. A new node on few cores is slow for all
     * that time. The operator runs too little code for the second JIT compiler to pay off.
     */
    private List<String> compiler() {
        return switch (this) {
            case KV_NODE -> List.of("-XX:MaxInlineLevel=5", "-XX:InlineSmallCode=1000", "-XX:FreqInlineSize=150");
            case OPERATOR -> List.of("-XX:TieredStopAtLevel=1");
        };
    }

    /** The ports that the configuration of the image lists. They only inform people and tools, and open nothing. */
    List<String> ports() {
        return switch (this) {
            case KV_NODE -> List.of("8080/tcp", "6379/tcp", "7600/tcp", "7601/tcp", "7601/udp", "9600/tcp");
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
