package dev.kvorum.tidy;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Checks Kvorum's own version, the property {@code revision} of the root POM. Kubernetes does not pull a tag that a
 * host already has, so two builds with one version would run side by side unnoticed.
 */
final class VersionRule {

    static final String RELEASES = "releases.txt";

    private static final String CHANGELOG = "CHANGELOG.md";
    private static final String NUMBER = "(\\d+[.]\\d+[.]\\d+)";
    private static final Pattern REVISION = Pattern.compile("<revision>(.*)</revision>");
    private static final Pattern RELEASE = Pattern.compile(NUMBER + " [0-9a-f]{40}");
    private static final Pattern SECTION = Pattern.compile("(?m)^## (\\S+)");
    private static final Pattern IN_A_NAME = Pattern.compile("(?:(?:kvorum|REGISTRY)/(?:kv-node|operator):"
            + "|\\b(?:kvorum-[a-z]+|kv-node|operator)-"
            + "|kvorum-client:|app.kubernetes.io/version: \"?|^ *\"version\": \")" + NUMBER);
    private static final Pattern IN_THE_CHART = Pattern.compile("^(?:version|appVersion): \"?" + NUMBER);
    private static final Pattern OF_A_MODULE =
            Pattern.compile("<artifactId>kvorum[a-z-]*</artifactId>\\s*<version>\\d");

    private VersionRule() {}

    /** Finds a version that was released already, and releases that the changelog has but the list lacks. */
    static List<Finding> unreleased(Tree tree) {
        String revision = revision(tree);
        List<Finding> findings = new ArrayList<>();
        List<String> released = released(tree, findings);
        if (released.contains(revision)) {
            findings.add(new Finding("pom.xml", 0, revision + " is released: raise <revision>"));
        }
        List<String> sections = SECTION.matcher(text(tree, CHANGELOG))
                .results()
                .map(section -> section.group(1))
                .toList();
        if (sections.isEmpty() || !sections.getFirst().equals(revision)) {
            findings.add(new Finding(CHANGELOG, 0, "must begin with a section for " + revision));
        }
        sections.stream()
                .skip(1)
                .filter(section -> !released.contains(section))
                .forEach(section -> findings.add(new Finding(RELEASES, 0, "lacks " + section + " of the changelog")));
        return findings;
    }

    /** Finds files that name a jar, an image or the chart with another version than that of the root POM. */
    static List<Finding> followed(Tree tree) {
        String revision = revision(tree);
        List<Finding> findings = new ArrayList<>();
        for (TreeFile file : tree.files()) {
            if (file.name().equals("pom.xml")
                    && OF_A_MODULE.matcher(file.text()).find()) {
                findings.add(new Finding(file.path(), 0, "has a literal version of Kvorum: write ${revision}"));
            } else if (!mayNameOtherVersions(file)) {
                findings.addAll(others(file, revision));
            }
        }
        return findings;
    }

    /** These pages are about earlier releases. For a test without real images, a version is any text. */
    private static boolean mayNameOtherVersions(TreeFile file) {
        return file.path().equals(CHANGELOG)
                || file.path().equals("docs/operating/upgrading.md")
                || (file.isTest() && !file.module().equals("e2e"));
    }

    private static List<Finding> others(TreeFile file, String revision) {
        Pattern pattern = file.name().equals("Chart.yaml") ? IN_THE_CHART : IN_A_NAME;
        List<Finding> findings = new ArrayList<>();
        List<String> lines = file.lines();
        for (int i = 0; i < lines.size(); i++) {
            Matcher named = pattern.matcher(lines.get(i));
            while (named.find()) {
                if (!named.group(1).equals(revision)) {
                    findings.add(new Finding(file.path(), i + 1, "names " + named.group(1) + ": write " + revision));
                }
            }
        }
        return findings;
    }

    private static List<String> released(Tree tree, List<Finding> findings) {
        List<String> released = new ArrayList<>();
        for (String line : text(tree, RELEASES).lines().toList()) {
            Matcher release = RELEASE.matcher(line);
            if (release.matches()) {
                released.add(release.group(1));
            } else if (!line.startsWith("#")) {
                findings.add(new Finding(RELEASES, 0, "\"" + line + "\" is not a version and a full commit id"));
            }
        }
        return released;
    }

    private static String revision(Tree tree) {
        Matcher revision = REVISION.matcher(text(tree, "pom.xml"));
        return revision.find() ? revision.group(1) : "a <revision> in the root POM";
    }

    private static String text(Tree tree, String path) {
        return tree.file(path).map(TreeFile::text).orElse("");
    }
}
