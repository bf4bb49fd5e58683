package dev.kvorum.tidy;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RatchetTest {

    private static final String LONG_METHOD = "method-lines a/src/main/java/Ring.java#Ring.plan";

    @Test
    void whatIsAboveAMarkAndNotWrittenDownIsFound() {
        assertThat(Ratchet.parse("").check(measured(31)))
                .singleElement()
                .satisfies(finding -> assertThat(finding.message()).isEqualTo("is above the mark: 31 " + LONG_METHOD));
    }

    @Test
    void whatGrewIsFound() {
        assertThat(Ratchet.parse("30 " + LONG_METHOD).check(measured(31))).hasSize(1);
    }

    @Test
    void whatShrankMustBeWrittenDown() {
        assertThat(Ratchet.parse("30 " + LONG_METHOD).check(measured(29))).hasSize(1);
        assertThat(Ratchet.parse("30 " + LONG_METHOD).check(new TreeMap<>())).hasSize(1);
    }

    @Test
    void whatIsAsWrittenPasses() {
        assertThat(Ratchet.parse("# Today\n\n31 " + LONG_METHOD + "\n").check(measured(31)))
                .isEmpty();
    }

    @Test
    void eachMarkIsMeasured() {
        String statements = "f();\n".repeat(48) + "g();\n";
        assertThat(sizesOf("class Ring { void plan() {\n" + statements + "} }")).containsEntry(LONG_METHOD, 51);
        assertThat(sizesOf("// " + "x".repeat(118))).containsEntry("long-lines a/src/main/java/Ring.java", 1);
        assertThat(sizesOf("class Ring { Ring(int a, int b, int c, int d, int e, int f) {} }"))
                .containsEntry("constructor-parameters a/src/main/java/Ring.java#Ring", 6);
        assertThat(sizesOf("class Ring { public void plan(boolean dryRun) {} }"))
                .containsEntry("boolean-parameters a/src/main/java/Ring.java", 1);
    }

    @Test
    void aMethodMayHaveFiftyLinesAndATableMore() {
        assertThat(sizesOfMethod("f();\ng();\n".repeat(24))).doesNotContainKey(LONG_METHOD);
        assertThat(sizesOfMethod("add(1, a -> b);\n".repeat(60))).doesNotContainKey(LONG_METHOD);
        assertThat(sizesOfMethod("return List.of(\n" + "row(1),\n".repeat(60) + "row(2));"))
                .doesNotContainKey(LONG_METHOD);
        assertThat(sizesOfMethod("switch (a) {\n" + "case A -> f();\n".repeat(60) + "}"))
                .doesNotContainKey(LONG_METHOD);
    }

    @Test
    void logicInsideOneStatementIsNoTable() {
        assertThat(sizesOfMethod("while (a) {\n" + "f();\n".repeat(60) + "}")).containsKey(LONG_METHOD);
        assertThat(sizesOfMethod("run(() -> {\n" + "f();\n".repeat(60) + "});")).containsKey(LONG_METHOD);
        assertThat(sizesOfMethod("a++;\n".repeat(60))).containsKey(LONG_METHOD);
    }

    @Test
    void importsCommentsAndEmptyLinesAreNoCode() {
        assertThat(sizesOf("import a.B;\n\n// why\n/**\n * What.\n */\n".repeat(401) + "class Ring {}"))
                .containsOnlyKeys("dead-types a/src/main/java/Ring.java");
    }

    @Test
    void whatIsBelowItsMarkIsNotKept() {
        assertThat(sizesOf("class Ring { Ring(int a, int b, int c, int d, int e) { f(); } void g(boolean h) {} }"))
                .containsOnlyKeys("dead-types a/src/main/java/Ring.java");
    }

    @Test
    void aLongFileGetsAdviceAndFailsNothing() {
        String text = "class Ring {\n// A comment does not count.\n" + "int a;\n".repeat(399) + "}";
        Tree tree = new Tree(List.of(TreeFile.of("a/src/main/java/Ring.java", text)));
        assertThat(Sizes.longFiles(tree)).singleElement().asString().contains("has 401 lines");
        assertThat(sizesOf(text)).isEqualTo(sizesOf("class Ring {}"));
    }

    @Test
    void aCrowdedPackageGetsAdviceAndFailsNothing() {
        Tree crowded = new Tree(IntStream.range(0, 26)
                .mapToObj(number -> TreeFile.of("a/src/main/java/Part" + number + ".java", ""))
                .toList());
        assertThat(Sizes.crowdedPackages(crowded)).singleElement().asString().contains("a/src/main/java: has 26 files");
        assertThat(Sizes.aboveTheMarks(crowded).keySet()).allMatch(mark -> mark.startsWith("dead-types"));
    }

    private static SortedMap<String, Integer> measured(int size) {
        SortedMap<String, Integer> measured = new TreeMap<>();
        measured.put(LONG_METHOD, size);
        return measured;
    }

    private static SortedMap<String, Integer> sizesOfMethod(String body) {
        return sizesOf("class Ring { void plan() {\n" + body + "} }");
    }

    private static SortedMap<String, Integer> sizesOf(String text) {
        return Sizes.aboveTheMarks(Tree.of(TreeFile.of("a/src/main/java/Ring.java", text)));
    }
}
