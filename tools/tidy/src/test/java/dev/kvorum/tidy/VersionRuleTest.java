package dev.kvorum.tidy;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

/** Plants violations of the rules for Kvorum's own version. */
class VersionRuleTest {

    private static final TreeFile POM = TreeFile.of("pom.xml", "<revision>1.2.0</revision>");
    private static final String COMMIT = " " + "ab".repeat(20) + "\n";

    @Test
    void aReleasedVersionIsRefused() {
        assertThat(unreleased("# list\n1.1.0" + COMMIT, "## 1.2.0\n## 1.1.0\n")).isEmpty();
        assertThat(unreleased("1.1.0" + COMMIT + "1.2.0" + COMMIT, "## 1.2.0\n## 1.1.0\n"))
                .containsExactly("pom.xml: 1.2.0 is released: raise <revision>");
    }

    @Test
    void changesAfterAReleaseThatNobodyListedAreRefused() {
        assertThat(unreleased("1.1.0" + COMMIT, "## Unreleased\n## 1.2.0\n## 1.1.0\n"))
                .containsExactly(
                        "CHANGELOG.md: must begin with a section for 1.2.0",
                        "releases.txt: lacks 1.2.0 of the changelog");
    }

    @Test
    void aReleaseNeedsItsFullCommit() {
        assertThat(unreleased("1.1.0 abababa\n", "## 1.2.0\n"))
                .singleElement()
                .asString()
                .contains("full commit id");
    }

    @Test
    void jarsImagesAndTheChartFollowTheRootPom() {
        Tree tree = Tree.of(
                POM,
                TreeFile.of("a/pom.xml", "<artifactId>kvorum</artifactId>\n  <version>1.2.0</version>"),
                TreeFile.of("a/src/test/resources/any.yaml", "image: kvorum/kv-node:1.1.0"),
                TreeFile.of("charts/x/Chart.yaml", "version: 1.2.0\nappVersion: 1.1.0"),
                TreeFile.of("docs/a.md", "kvorum-server-1.2.0.jar\nkvorum-server-1.1.0.jar\nsince 1.1.0"),
                TreeFile.of("e2e/src/test/resources/pod.yaml", "image: kvorum/kv-node:1.1.0"));

        assertThat(VersionRule.followed(tree))
                .extracting(finding -> finding.path() + ":" + finding.line())
                .containsExactly(
                        "a/pom.xml:0", "charts/x/Chart.yaml:2", "docs/a.md:2", "e2e/src/test/resources/pod.yaml:1");
    }

    @Test
    void imagesInARegistryFollowTheRootPom() {
        TreeFile page = TreeFile.of("docs/a.md", "$REGISTRY/kv-node:1.2.0\n$REGISTRY/kv-node:1.1.0");

        assertThat(VersionRule.followed(Tree.of(POM, page)))
                .extracting(Finding::line)
                .containsExactly(2);
    }

    private static List<String> unreleased(String releases, String changelog) {
        Tree tree = Tree.of(POM, TreeFile.of(VersionRule.RELEASES, releases), TreeFile.of("CHANGELOG.md", changelog));
        return VersionRule.unreleased(tree).stream().map(Finding::toString).toList();
    }
}
