package dev.kvorum.tidy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.tidy.TreeFile.Mode;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests that each rule finds a deliberate violation, and accepts a similar valid case. */
class RulesTest {

    private static final String MAIN = "a/src/main/java/dev/kvorum/a/";
    private static final String TEST = "a/src/test/java/dev/kvorum/a/";

    @Test
    void emptyWordsInTypeNamesAreFound() {
        assertThat(typesNamed("NodeImpl", "AbstractNode", "BaseNode", "NodeHelper", "NodeUtils", "RingManager"))
                .hasSize(6);
        assertThat(typesNamed("NodeInfo", "DataNode", "InfoNode", "NodeData")).hasSize(4);
    }

    @Test
    void wordsThatOnlyContainAnEmptyWordPass() {
        assertThat(typesNamed(
                        "Database", "Baseline", "Information", "MetadataGroup", "Utilization", "NodeDataDirectory"))
                .isEmpty();
    }

    @Test
    void nestedTypesAreLookedAtToo() {
        Tree tree =
                Tree.of(TreeFile.of(MAIN + "Ring.java", "package dev.kvorum.a; class Ring { record ShardInfo() {} }"));
        assertThat(NameRules.types(tree))
                .singleElement()
                .hasToString(NameRules.types(tree).getFirst().toString());
        assertThat(NameRules.types(tree).getFirst().message()).startsWith("ShardInfo");
    }

    @Test
    void packagesNamedAfterNothingAreFound() {
        assertThat(NameRules.packages(packaged("dev.kvorum.util"))).hasSize(1);
        assertThat(NameRules.packages(packaged("dev.kvorum.node.impl.rocks"))).hasSize(1);
        assertThat(NameRules.packages(packaged("dev.kvorum.utilization"))).isEmpty();
    }

    @Test
    void aPackageWithoutPackageInfoIsFound() {
        Tree tree = Tree.of(TreeFile.of(MAIN + "Ring.java", "package dev.kvorum.a; class Ring {}"));
        assertThat(PackageInfoRule.check(tree)).hasSize(1);
    }

    @Test
    void aPackageInfoThatIsNotNullMarkedOrSaysNothingIsFound() {
        findsOne(PackageInfoRule::check, MAIN + "package-info.java", "/** Rings. */ package dev.kvorum.a;");
        findsOne(PackageInfoRule::check, MAIN + "package-info.java", "@NullMarked package dev.kvorum.a;");
        passes(PackageInfoRule::check, MAIN + "package-info.java", "/** Rings. */ @NullMarked package dev.kvorum.a;");
    }

    @Test
    void onePackageInfoServesMainAndTests() {
        Tree tree = Tree.of(
                TreeFile.of(MAIN + "package-info.java", "/** Rings. */ @NullMarked package dev.kvorum.a;"),
                TreeFile.of(TEST + "RingTest.java", "package dev.kvorum.a; class RingTest {}"));
        assertThat(PackageInfoRule.check(tree)).isEmpty();
    }

    @Test
    void publicTypesWithoutJavadocAreFound() {
        assertThat(JavaRules.documented(main("public record Ring() {}"))).hasSize(1);
        assertThat(JavaRules.documented(main("// Not Javadoc.\npublic record Ring() {}")))
                .hasSize(1);
        assertThat(JavaRules.documented(main("/** Who holds what. */ public record Ring() {}")))
                .isEmpty();
        assertThat(JavaRules.documented(main("record Ring() {}"))).isEmpty();
    }

    @Test
    void testsThatNobodyRunsAreFound() {
        String text = "class A {\n    @Test\n    void holds() {}\n}";
        findsOne(JavaRules::found, TEST + "RingChecks.java", text);
        passes(JavaRules::found, TEST + "RingTest.java", text);
        passes(JavaRules::found, TEST + "Ring.java", "class Ring {}");
    }

    @Test
    void sleepingTestsAreFound() {
        String sleeping = "package dev.kvorum.a; class RingTest { void waits() throws Exception { %s; } }";
        assertThat(JavaRules.awake(test(sleeping.formatted("Thread.sleep(10)"))))
                .hasSize(1);
        assertThat(JavaRules.awake(test(sleeping.formatted("java.util.concurrent.TimeUnit.SECONDS.sleep(1)"))))
                .hasSize(1);
        assertThat(JavaRules.awake(test(sleeping.formatted("clock.advance(10)"))))
                .isEmpty();
    }

    @Test
    void floatingPointInTheCoreIsFound() {
        String path = "kv-node/core/src/main/java/dev/kvorum/core/ring/Load.java";
        findsOne(JavaRules::integers, path, "class Load { double share; }");
        findsOne(JavaRules::integers, path, "class Load { void f() { float x = 1; } }");
        passes(JavaRules::integers, path, "class Load { int perMille; }");
    }

    @Test
    void registryHostsAreFound() {
        for (String host :
                List.of("repo1.ma" + "ven.org", "registry.np" + "mjs.org", "ghcr" + ".io/a/b", "py" + "pi.org")) {
            findsOne(TextRules::registryHosts, "a.txt", "see " + host);
        }
        passes(TextRules::registryHosts, "a.yaml", "topology.kubernetes.io/zone");
    }

    @Test
    void pathsOfOneMachineAreFound() {
        for (String path : List.of("/wo" + "rk/main", "/ro" + "ot/.m2", "/tmp/" + "k/src", "/ho" + "me/ada/x")) {
            findsOne(TextRules::machinePaths, "a.sh", "cd " + path);
        }
        passes(TextRules::machinePaths, "a.sh", "cd target/work/x /var/lib/kvorum");
    }

    @Test
    void onlyCiAndEndToEndTestsMayLookOutside() {
        String outside = "../sha" + "red/kube";
        findsOne(TextRules::neighbours, "kvorum", outside);
        assertThat(TextRules.neighbours(Tree.of(TreeFile.of(".ci/run", outside), TreeFile.of("e2e/a.sh", outside))))
                .isEmpty();
    }

    @Test
    void openEndsWithoutAnIssueAreFound() {
        findsOne(TextRules::openEnds, "A.java", "// TO" + "DO later");
        findsOne(TextRules::openEnds, "a.sh", "# FIX" + "ME");
        passes(TextRules::openEnds, "A.java", "// TO" + "DO(#12): split");
    }

    @Test
    void authorTagsAreFound() {
        findsOne(TextRules::authors, "A.java", "/**\n * @auth" + "or Ada\n */");
    }

    @Test
    void privateWordsInUsersPagesAreFound() {
        assertThat(words("docs/start.md", "```\ncode\n```\nThe admin Door's port is gone for\ngood."))
                .extracting(Finding::toString)
                .containsExactly(
                        "docs/start.md:4: users do not know \"Door\"; write port, API or listener",
                        "docs/start.md:4: users do not know \"for\ngood\"; write permanently");
        for (String text : List.of(
                "starts anew", "is mended", "was founded.", "Processor time", "stands still", "a closed cluster")) {
            assertThat(words("README.md", text)).as(text).hasSize(1);
        }
    }

    @Test
    void codeNamesOrdinaryPhrasesAndContributorsPagesKeepTheirWords() {
        assertThat(words("README.md", """
                `door` [port](a.md#door) --door door=resp "founding" founding.json, not found, recommended,
                for good throughput, lost on the way back
                ```
                door
                ```""")).isEmpty();
        assertThat(words("docs/internals/server.md", "a door")).isEmpty();
        assertThat(words("docs/decisions/0001-a.md", "a door")).isEmpty();
    }

    @Test
    void privateWordsInMessagesAreFoundButNotInKeysCommentsOrTests() {
        String message = "class Ring { String a = \"the door is shut\"; }";
        assertThat(WordRule.check(main(message))).hasSize(1);
        assertThat(WordRule.check(test(message))).isEmpty();
        assertThat(WordRule.check(main("/** A door. */ class Ring { String door = \"door\"; }")))
                .isEmpty();
    }

    @Test
    void leftoversAndEmptyFilesAreFound() {
        findsOne(DeadFileRule::check, "a/Ring.java.orig", "x");
        findsOne(DeadFileRule::check, "a/empty.txt", " \n");
    }

    @Test
    void picturesThatNoPageShowsAreFound() {
        TreeFile picture = TreeFile.of("docs/plot.png", "");
        assertThat(DeadFileRule.check(Tree.of(picture))).hasSize(1);
        assertThat(DeadFileRule.check(Tree.of(picture, TreeFile.of("README.md", "![plot](docs/plot.png)"))))
                .isEmpty();
    }

    @Test
    void resourcesThatNothingNamesAreFound() {
        TreeFile resource = TreeFile.of("a/src/test/resources/talk.txt", "ping");
        assertThat(DeadFileRule.check(Tree.of(resource))).hasSize(1);
        passes(DeadFileRule::check, MAIN + "resources/Ring.java", "class Ring {}");
        assertThat(DeadFileRule.check(Tree.of(resource, TreeFile.of(TEST + "A.java", "read(\"talk.txt\")"))))
                .isEmpty();
    }

    @Test
    void onlyWhatATestOpensNeedNotBeText() {
        TreeFile opens = TreeFile.of(TEST + "A.java", "open(\"old.zip\")");
        assertThat(DeadFileRule.check(Tree.of(opens, TreeFile.of("a/src/test/resources/old.zip", ""))))
                .isEmpty();
        assertThat(DeadFileRule.check(Tree.of(opens, TreeFile.of("a/src/main/resources/old.zip", ""))))
                .hasSize(1);
        findsOne(DeadFileRule::check, "a/src/test/resources/old.zip", "");
    }

    @Test
    void typesThatNothingNamesAreFound() {
        TreeFile type = TreeFile.of(MAIN + "Ring.java", "class Ring {}");
        assertThat(DeadFileRule.deadTypes(Tree.of(type))).hasSize(1);
        assertThat(DeadFileRule.deadTypes(Tree.of(type, TreeFile.of(TEST + "A.java", "new Ring()"))))
                .isEmpty();
        assertThat(DeadFileRule.deadTypes(Tree.of(TreeFile.of(MAIN + "Ring.java", "@Singleton class Ring {}"))))
                .isEmpty();
    }

    @Test
    void scriptsThatCannotBeStartedAreFound() {
        findsOne(ScriptRule::executable, "run", "#!/bin/sh\n");
        assertThat(ScriptRule.executable(Tree.of(new TreeFile("a.txt", "text", Mode.EXECUTABLE))))
                .hasSize(1);
        assertThat(ScriptRule.executable(Tree.of(new TreeFile("run", "#!/bin/sh\n", Mode.EXECUTABLE))))
                .isEmpty();
    }

    @Test
    void whatShellcheckSaysIsFound() {
        org.assertj.core.api.Assumptions.assumeThat(ScriptRule.shellcheckIsInstalled())
                .isTrue();
        assertThat(ScriptRule.shellcheck(Tree.of(TreeFile.of("run", "#!/bin/sh\necho $1\n"))))
                .isNotEmpty();
        passes(ScriptRule::shellcheck, "run", "#!/bin/sh\necho \"$1\"\n");
    }

    @Test
    void unwantedLibrariesAndLiteralVersionsAreFound() {
        String literal = "<dependency><artifactId>a</artifactId><version>1.2</version></dependency>";
        findsOne(PomRule::check, "a/pom.xml", "<artifactId>mockito-core</artifactId>");
        findsOne(PomRule::versions, "a/pom.xml", literal);
        passes(PomRule::versions, "a/pom.xml", literal.replace("1.2", "${a.version}"));
    }

    private static void findsOne(Rule rule, String path, String text) {
        assertThat(rule.check(Tree.of(TreeFile.of(path, text)))).as(text).hasSize(1);
    }

    private static void passes(Rule rule, String path, String text) {
        assertThat(rule.check(Tree.of(TreeFile.of(path, text)))).as(text).isEmpty();
    }

    private static List<Finding> typesNamed(String... names) {
        String types = String.join(
                " ",
                List.of(names).stream().map(name -> "class " + name + " {}").toList());
        return NameRules.types(main(types));
    }

    private static Tree packaged(String name) {
        return Tree.of(TreeFile.of("a/src/main/java/A.java", "package " + name + "; class A {}"));
    }

    private static Tree main(String types) {
        return Tree.of(TreeFile.of(MAIN + "Ring.java", "package dev.kvorum.a; " + types));
    }

    private static Tree test(String text) {
        return Tree.of(TreeFile.of(TEST + "RingTest.java", text));
    }

    private static List<Finding> words(String path, String text) {
        return WordRule.check(Tree.of(TreeFile.of(path, text)));
    }
}
