package dev.kvorum.tidy;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.library.dependencies.Slice;
import com.tngtech.archunit.library.dependencies.SliceAssignment;
import com.tngtech.archunit.library.dependencies.SliceIdentifier;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Which packages may depend on which, between the modules and inside {@code kv-node/core}. A picture of these rules is
 * in {@code docs/internals/architecture.md}.
 */
final class Layers {

    private static final String CORE = "dev.kvorum.core..";
    private static final String RESP = "dev.kvorum.core.resp..";
    private static final String REDIS = "dev.kvorum.core.redis..";
    private static final String STORAGE = "dev.kvorum.storage..";
    private static final String BACKUP = "dev.kvorum.backup..";
    private static final String LUA = "dev.kvorum.lua..";
    private static final String SERVER = "dev.kvorum.server..";
    private static final String SIM = "dev.kvorum.sim..";
    private static final String OPERATOR = "dev.kvorum.operator..";
    private static final String CRDS = "dev.kvorum.crds..";
    private static final String LOCAL = "dev.kvorum.local..";
    private static final String IMAGES = "dev.kvorum.images..";
    private static final String CLIENT = "dev.kvorum.client..";
    private static final String BENCHMARKS = "dev.kvorum.benchmarks..";
    private static final String TESTKIT = "dev.kvorum.testkit..";
    private static final String E2E = "dev.kvorum.e2e..";
    private static final String[] KUBERNETES = {
        "io.fabric8..", "io.javaoperatorsdk..", "io.quarkus..", CRDS, OPERATOR, LOCAL
    };

    /**
     * The basic packages of {@code kv-node/core}, on which all its other packages may depend. Each other package
     * implements one feature and must not depend on another feature. Only the package {@code node}, which wires the
     * features together, may use them all.
     */
    private static final Set<String> FOUNDATION = Set.of(
            "access", "backup", "step", "wire", "ring", "version", "resp", "request", "redis", "command", "lane",
            "explain", "turn");

    /** The methods and constructors that open a socket, or make something that will, as {@code type#name}. */
    private static final Pattern OPENS_SOCKETS = Pattern.compile(String.join(
            "|",
            "io[.]vertx[.].*#(create(Net|Http|WebSocket|Dns)(Server|Client)|createDatagramSocket|http\\w+Builder)",
            "io[.]netty[.]bootstrap[.].*#(<init>|bind|connect)",
            "io[.]netty[.]channel[.].*(Socket|Datagram)Channel#<init>",
            "javax?[.]net[.].*Socket(Factory)?#(<init>|create\\w*Socket)",
            "java[.]net[.](URL#open\\w+|http[.]HttpClient#new\\w+)",
            "java[.]nio[.]channels[.].*((Socket|Datagram)Channel|Provider)#open\\w*"));

    static final ArchRule CORE_KNOWS_ONLY_THE_JDK = classes()
            .that(resideInAPackage(CORE))
            .should()
            .onlyDependOnClassesThat(resideInAnyPackage(CORE, "java..", "javax.crypto..", "org.jspecify.."))
            .because("the protocols run unchanged in the server and in the simulator")
            .allowEmptyShould(true);

    static final ArchRule CORE_TOUCHES_NOTHING = noClasses()
            .that(resideInAPackage(CORE))
            .should()
            .dependOnClassesThat(resideInAnyPackage(
                    "java.net..",
                    "java.nio.file..",
                    "java.nio.channels..",
                    "java.util.logging..",
                    "java.lang.reflect..",
                    "java.sql.."))
            .because("network, disk and log are effects that a shell carries out")
            .allowEmptyShould(true);

    static final ArchRule FEATURES_DO_NOT_KNOW_EACH_OTHER = slices().matching("dev.kvorum.core.(*)..")
            .that(are(Layers::isFeature, "features"))
            .should()
            .notDependOnEachOther()
            .because("only core.node wires features; what two of them share is a value")
            .allowEmptyShould(true);

    static final ArchRule VALUES_DO_NOT_KNOW_FEATURES = noClasses()
            .that(resideInAnyPackage(foundation()))
            .should()
            .dependOnClassesThat(resideInAPackage(CORE).and(not(resideInAnyPackage(foundation()))))
            .because("every feature stands on these packages")
            .allowEmptyShould(true);

    static final ArchRule ONLY_NODE_KNOWS_NODE = noClasses()
            .that(resideInAPackage(CORE).and(not(resideInAPackage("dev.kvorum.core.node.."))))
            .should()
            .dependOnClassesThat(resideInAPackage("dev.kvorum.core.node.."))
            .because("node is the one package that knows all others, so none may know it")
            .allowEmptyShould(true);

    static final ArchRule STEP_STANDS_ALONE = noClasses()
            .that(resideInAPackage("dev.kvorum.core.step.."))
            .should()
            .dependOnClassesThat(resideInAPackage(CORE).and(not(resideInAPackage("dev.kvorum.core.step.."))))
            .because("it is the contract of every machine")
            .allowEmptyShould(true);

    static final ArchRule REQUESTS_KNOW_NO_COMMANDS = noClasses()
            .that(resideInAnyPackage(RESP, "dev.kvorum.core.request.."))
            .should()
            .dependOnClassesThat(resideInAPackage(REDIS))
            .because("commands are translated into requests; what both need belongs in core.resp")
            .allowEmptyShould(true);

    static final ArchRule SIM_STANDS_ON_CORE_ALONE = classes()
            .that(resideInAPackage(SIM))
            .should()
            .onlyDependOnClassesThat(
                    resideInAnyPackage(SIM, CORE, "java..", "javax.tools..", "picocli..", "org.jspecify.."))
            .because("it is the second shell around the same machines")
            .allowEmptyShould(true);

    static final ArchRule CLIENT_STANDS_ON_VERTX_ALONE = classes()
            .that(resideInAPackage(CLIENT))
            .should()
            .onlyDependOnClassesThat(
                    resideInAnyPackage(CLIENT, "io.vertx..", "java..", "javax.net..", "org.jspecify.."))
            .because("an application that uses the client must not need the jars of a node")
            .allowEmptyShould(true);

    static final ArchRule VERTX_STAYS_IN_ITS_SHELLS = noClasses()
            .that(not(resideInAnyPackage(SERVER, CLIENT, BENCHMARKS, E2E)))
            // A route on the HTTP server of Quarkus is written against that server's own Vert.x.
            .and()
            .doNotHaveFullyQualifiedName("dev.kvorum.operator.reconcile.HistoryRoute")
            .should()
            .dependOnClassesThat(resideInAnyPackage("io.vertx..", "io.netty.."))
            .because("the store's Vert.x 5 and the Vert.x 4 of Quarkus must never share a class path")
            .allowEmptyShould(true);

    static final ArchRule ONLY_ENDPOINTS_OPENS_SOCKETS = noClasses()
            .that(resideInAPackage(SERVER))
            .and()
            .doNotHaveFullyQualifiedName("dev.kvorum.server.net.Endpoints")
            .should()
            .accessTargetWhere(DescribedPredicate.describe("a socket is opened", Layers::opensSocket))
            .because("server.net.Endpoints creates them all, so that a rule for a node's connections misses none")
            .allowEmptyShould(true);

    static final ArchRule ONLY_WORKERS_AWAITS_OTHER_THREADS = noClasses()
            .that(resideInAPackage(SERVER))
            .and()
            .doNotHaveFullyQualifiedName("dev.kvorum.server.thread.Workers")
            .should()
            .accessTargetWhere(DescribedPredicate.describe(
                    "another thread completes a future",
                    access -> Set.of("executeBlocking", "fromCompletionStage").contains(access.getName())))
            .because("a callback on such a future may run at once, within its caller; use server.thread.Workers")
            .allowEmptyShould(true);

    static final ArchRule ROCKSDB_STAYS_IN_STORAGE = noClasses()
            .that(not(resideInAPackage(STORAGE)))
            .should()
            .dependOnClassesThat(resideInAPackage("org.rocksdb.."))
            .because("native handles have one owner, which closes them in the right order")
            .allowEmptyShould(true);

    static final ArchRule AWS_STAYS_IN_THE_BACKUP_STORE = noClasses()
            .that(not(resideInAPackage("dev.kvorum.backup.store..")))
            .should()
            .dependOnClassesThat(resideInAPackage("software.amazon.."))
            .because("a node that does not use S3 never loads the SDK")
            .allowEmptyShould(true);

    static final ArchRule STORE_KNOWS_NO_KUBERNETES = noClasses()
            .that(resideInAnyPackage(CORE, STORAGE, BACKUP, SERVER, SIM))
            .should()
            .dependOnClassesThat(resideInAnyPackage(KUBERNETES))
            .because("a node runs anywhere; the operator talks to it through the admin door")
            .allowEmptyShould(true);

    static final ArchRule KUBERNETES_SIDE_KNOWS_NO_STORE = noClasses()
            .that(resideInAnyPackage(CRDS, OPERATOR, LOCAL, "dev.kvorum.cli.."))
            .should()
            .dependOnClassesThat(resideInAnyPackage(CORE, STORAGE, BACKUP, SERVER, SIM))
            .because("they share no class path with a node, only its admin door")
            .allowEmptyShould(true);

    static final ArchRule STORAGE_STANDS_ON_CORE = noClasses()
            .that(resideInAPackage(STORAGE))
            .should()
            .dependOnClassesThat(resideInAnyPackage(SERVER, SIM))
            .because("storage does not know who opened it")
            .allowEmptyShould(true);

    static final ArchRule LUA_STANDS_ON_CORE = classes()
            .that(resideInAPackage(LUA))
            .should()
            .onlyDependOnClassesThat(resideInAnyPackage(LUA, REDIS, RESP, "java..", "org.slf4j..", "org.jspecify.."))
            .because("a script reaches the node only through its caller")
            .allowEmptyShould(true);

    static final ArchRule TESTKIT_IS_NOT_SHIPPED = noClasses()
            .that(not(resideInAnyPackage(TESTKIT, BENCHMARKS, E2E, LOCAL, IMAGES)))
            .should()
            .dependOnClassesThat(resideInAPackage(TESTKIT))
            .because("only tests and tools that are not shipped have the test kit on their class path")
            .allowEmptyShould(true);

    static final ArchRule NO_PACKAGE_CYCLES = slices().matching("dev.kvorum.(**)")
            .should()
            .beFreeOfCycles()
            .because("a package that cannot be understood alone is not a package")
            .allowEmptyShould(true);

    static final ArchRule NO_CYCLES_AMONG_PARTS = slices().assignedFrom(new Parts())
            .should()
            .beFreeOfCycles()
            .because("parts that hold their connection or leader are one object in many files")
            .allowEmptyShould(true);

    /** All rules about dependencies, in reading order. */
    static final List<ArchRule> ALL = List.of(
            CORE_KNOWS_ONLY_THE_JDK,
            CORE_TOUCHES_NOTHING,
            FEATURES_DO_NOT_KNOW_EACH_OTHER,
            VALUES_DO_NOT_KNOW_FEATURES,
            ONLY_NODE_KNOWS_NODE,
            STEP_STANDS_ALONE,
            REQUESTS_KNOW_NO_COMMANDS,
            SIM_STANDS_ON_CORE_ALONE,
            CLIENT_STANDS_ON_VERTX_ALONE,
            VERTX_STAYS_IN_ITS_SHELLS,
            ONLY_ENDPOINTS_OPENS_SOCKETS,
            ONLY_WORKERS_AWAITS_OTHER_THREADS,
            ROCKSDB_STAYS_IN_STORAGE,
            AWS_STAYS_IN_THE_BACKUP_STORE,
            STORE_KNOWS_NO_KUBERNETES,
            KUBERNETES_SIDE_KNOWS_NO_STORE,
            STORAGE_STANDS_ON_CORE,
            LUA_STANDS_ON_CORE,
            TESTKIT_IS_NOT_SHIPPED,
            NO_PACKAGE_CYCLES,
            NO_CYCLES_AMONG_PARTS);

    private Layers() {}

    private static boolean opensSocket(JavaAccess<?> access) {
        return OPENS_SOCKETS
                .matcher(access.getTargetOwner().getName() + "#" + access.getName())
                .matches();
    }

    private static boolean isFeature(Slice slice) {
        String name = slice.getNamePart(1);
        return !FOUNDATION.contains(name) && !name.equals("node");
    }

    private static String[] foundation() {
        return FOUNDATION.stream()
                .sorted()
                .map(name -> "dev.kvorum.core." + name + "..")
                .toArray(String[]::new);
    }

    private static DescribedPredicate<Slice> are(java.util.function.Predicate<Slice> test, String name) {
        return DescribedPredicate.describe(name, test);
    }

    /** Makes a slice of each file of the leader, and in the node's packages named {@code connection}. */
    private static final class Parts implements SliceAssignment {

        /** A convoy makes attempts, which tell it and its queue how they end. The two files count as one part. */
        private static final String COORDINATOR = "transaction[.](Convoys|Attempt)$";

        @Override
        public SliceIdentifier getIdentifierOf(JavaClass type) {
            return type.getPackageName().matches("dev[.]kvorum[.]((core|server)[.].*connection|core[.]leader.*)")
                    ? SliceIdentifier.of(
                            type.getName().replaceFirst("[$].*", "").replaceFirst(COORDINATOR, "Convoy"))
                    : SliceIdentifier.ignore();
        }

        @Override
        public String getDescription() {
            return "the files of a connection or of the leader";
        }
    }
}
