package dev.kvorum.images;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Decides from which mirrors the images' Debian packages come, and which keys must have signed them. */
final class AptSources {

    /** The environment variable that names a file of sources to use instead. */
    static final String SETTING = "IMAGES_APT_SOURCES";

    private static final String SUITE = "trixie";
    private static final String KEYRING = "/usr/share/keyrings/debian-archive-keyring.gpg";

    private static final String STANZA = """
            Types: deb
            URIs: %s
            Suites: %s
            Components: main
            Targets: Packages
            Signed-By: %s
            """;

    private AptSources() {}

    /**
     * The sources for this computer, in apt's format deb822.
     *
     * @param cache where Debian's keys are kept if this computer has not installed them
     */
    static String find(Path cache) throws BuildFailedException, IOException, InterruptedException {
        String chosen = System.getenv().getOrDefault(SETTING, "");
        if (!chosen.isEmpty()) {
            return in(Path.of(chosen));
        }
        String own = Tool.run(
                cache, List.of("apt-get", "indextargets", "--format", "$(LABEL) $(REPO_URI)", "Origin: Debian"));
        return derive(own, Files.exists(Path.of(KEYRING)) ? Path.of(KEYRING) : fetchKeyring(cache.resolve("keyring")));
    }

    static String in(Path file) throws BuildFailedException, IOException {
        if (!Files.isRegularFile(file)) {
            throw new BuildFailedException(SETTING + " names " + file + ", which is not a file");
        }
        String sources = Files.readString(file);
        if (sources.lines().noneMatch(line -> line.matches("(?i)Types:.*"))) {
            throw new BuildFailedException(SETTING + " names " + file + ", which has no line 'Types: deb'; write it in"
                    + " the format of apt's .sources files (man sources.list)");
        }
        return sources;
    }

    /**
     * Uses the mirrors from which this computer gets its own release of Debian, or else Debian's public ones.
     *
     * @param own a line with the label and the address of each of this computer's sources
     */
    static String derive(String own, Path keyring) {
        String main = mirror(own, "Debian", "http://mirror.example/debian/");
        String security = mirror(own, "Debian-Security", "http://mirror.example/debian-security/");
        return STANZA.formatted(main, SUITE + " " + SUITE + "-updates", keyring) + "\n"
                + STANZA.formatted(security, SUITE + "-security", keyring);
    }

    private static String mirror(String own, String label, String otherwise) {
        return own.lines()
                .map(line -> line.split(" ", -1))
                .filter(words -> words.length == 2 && words[0].equals(label) && !words[1].startsWith("cdrom:"))
                .map(words -> words[1])
                .findFirst()
                .orElse(otherwise);
    }

    /** Ubuntu does not install Debian's keys, but offers them as a package, which apt verifies with Ubuntu's keys. */
    static Path fetchKeyring(Path directory) throws BuildFailedException, IOException, InterruptedException {
        Path keyring = new Tree(directory).at(KEYRING);
        if (!Files.exists(keyring)) {
            Tree.fresh(directory);
            try {
                Tool.run(directory, List.of("apt-get", "download", "debian-archive-keyring"));
            } catch (BuildFailedException failure) {
                throw new BuildFailedException("Debian's keys are missing; run 'sudo apt-get update', or install the"
                        + " package debian-archive-keyring. " + failure.getMessage());
            }
            String archive = Tree.list(directory).getFirst().toString();
            Tool.run(directory, List.of("dpkg-deb", "--extract", archive, "."));
        }
        return keyring;
    }
}
