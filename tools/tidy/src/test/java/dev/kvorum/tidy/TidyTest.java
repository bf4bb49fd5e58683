package dev.kvorum.tidy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import java.util.List;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/** Runs all rules over this checkout. */
class TidyTest {

    private static final Tree TREE = Tree.ofThisCheckout();

    @Test
    void theCheckoutIsFound() {
        assertThat(TREE.file("pom.xml")).isPresent();
        assertThat(TREE.java()).hasSizeGreaterThan(20);
    }

    @TestFactory
    List<DynamicTest> theCheckoutKeepsItsRules() {
        return List.of(
                rule("types are named after what they are", NameRules::types),
                rule("packages are named after what they do", NameRules::packages),
                rule("packages say what they are for and are @NullMarked", PackageInfoRule::check),
                rule("public types say what they are for", JavaRules::documented),
                rule("tests are found by the build", JavaRules::found),
                rule("tests do not sleep", JavaRules::awake),
                rule("protocols count in integers", JavaRules::integers),
                rule("no registry is named", TextRules::registryHosts),
                rule("no directory of one machine is named", TextRules::machinePaths),
                rule("only CI and end-to-end tests look outside the checkout", TextRules::neighbours),
                rule("open ends have an issue", TextRules::openEnds),
                rule("nobody signs code", TextRules::authors),
                rule("users read standard terms", WordRule::check),
                rule("nothing is kept that nobody reads", DeadFileRule::check),
                rule("scripts can be started and nothing else", ScriptRule::executable),
                rule("POMs bring in what we want", PomRule::check),
                rule("versions stand in one place", PomRule::versions),
                rule("the version is not a released one", VersionRule::unreleased),
                rule("jars, images and chart have the version of the root POM", VersionRule::followed));
    }

    @Test
    void shellcheckHasNothingToSay() {
        assumeThat(ScriptRule.shellcheckIsInstalled())
                .as("shellcheck is installed (./kvorum tools shellcheck)")
                .isTrue();
        keeps(ScriptRule::shellcheck);
    }

    @Test
    void whatIsAboveTheMarksOnlyShrinks() {
        Sizes.crowdedPackages(TREE).forEach(crowded -> System.out.println("advice: " + crowded));
        Sizes.longFiles(TREE).forEach(file -> System.out.println("advice: " + file));
        String committed = TREE.file(Ratchet.PATH).map(TreeFile::text).orElse("");
        keeps(tree -> Ratchet.parse(committed).check(Sizes.aboveTheMarks(tree)));
    }

    private static DynamicTest rule(String name, Rule rule) {
        return DynamicTest.dynamicTest(name, () -> keeps(rule));
    }

    private static void keeps(Rule rule) {
        List<Finding> findings = rule.check(TREE);
        assertThat(findings)
                .withFailMessage(() -> findings.size() + " findings:\n"
                        + String.join(
                                "\n", findings.stream().map(Finding::toString).toList()))
                .isEmpty();
    }
}
