package dev.kvorum.images;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Decides from which mirrors the images' Debian packages come, and which keys must have signed them. */
final class AptSources {

    /** The environment variable that names a file of sources to use instead. */
    static final String SETTING = "IMAGES_APT_SOURCES";

    private static final String SUITE = "trixie";
    private static final String FORMER = "bullseye";
    private static final String KEYS_PACKAGE = "debian-archive-keyring";
    private static final String KEYRING = "/usr/share/keyrings/debian-archive-keyring.gpg";
    private static final String FITTING_KEYS = "debian-archive-(bookworm|trixie)-automatic[.].*";
    private static final Pattern USUAL_MIRROR = Pattern.compile("(?m)^DEF_MIRROR=\"(\\w+://[^\"$]+?)/?\"");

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
     * @param cache where packages are kept that this computer has not installed
     */
    static String find(Path cache) throws BuildFailedException, IOException, InterruptedException {
        String chosen = System.getenv().getOrDefault(SETTING, "");
        if (!chosen.isEmpty()) {
            return in(Path.of(chosen));
        }
        String own = Tool.run(
                cache, List.of("apt-get", "indextargets", "--format", "$(LABEL) $(REPO_URI)", "Origin: Debian"));
        String main = mirror(own, "Debian").orElse(null);
        String security = mirror(own, "Debian-Security").orElse(null);
        if (main == null || security == null) {
            String usual = usualMirror(ownFile(cache, "debootstrap", "/usr/sbin/debootstrap"));
            main = requireNonNullElse(main, usual);
            security = requireNonNullElse(security, usual + "-security");
        }
        return derive(main, security, renewed(ownFile(cache, KEYS_PACKAGE, KEYRING), main, cache));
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

    static String derive(String main, String security, Path keyring) {
        return STANZA.formatted(main, SUITE + " " + SUITE + "-updates", keyring) + "\n"
                + STANZA.formatted(security, SUITE + "-security", keyring);
    }

    /**
     * The mirror from which this computer gets its own release of Debian.
     *
     * @param own a line with the label and the address of each of this computer's sources
     */
    static Optional<String> mirror(String own, String label) {
        return own.lines()
                .map(line -> line.split(" ", -1))
                .filter(words -> words.length == 2 && words[0].equals(label) && !words[1].startsWith("cdrom:"))
                .map(words -> words[1])
                .findFirst();
    }

    /** Another distribution has no mirror of Debian, but its debootstrap knows where to get that. */
    static String usualMirror(Path debootstrap) throws BuildFailedException, IOException {
        Matcher found = USUAL_MIRROR.matcher(Files.readString(debootstrap, StandardCharsets.ISO_8859_1));
        if (!found.find()) {
            throw new BuildFailedException("this machine knows no mirror of Debian; name one with " + SETTING);
        }
        return found.group(1);
    }

    /** The keys of Ubuntu 22.04 are too old, but they verify Debian 11, whose last update has newer ones. */
    static Path renewed(Path keyring, String mirror, Path cache)
            throws BuildFailedException, IOException, InterruptedException {
        if (Tree.list(requireNonNull(keyring.getParent())).stream()
                .anyMatch(file -> file.getFileName().toString().matches(FITTING_KEYS))) {
            return keyring;
        }
        Apt former = Apt.open(cache.resolve(FORMER), STANZA.formatted(mirror, FORMER, keyring), Instant.now());
        return former.fetch(Machine.present(), KEYS_PACKAGE).files().at(KEYRING);
    }

    /** A file of this computer's distribution. If its package is not installed, apt downloads and verifies that. */
    static Path ownFile(Path cache, String name, String path)
            throws BuildFailedException, IOException, InterruptedException {
        Path directory = cache.resolve(name);
        Path file = Files.exists(Path.of(path)) ? Path.of(path) : new Tree(directory).at(path);
        if (!Files.exists(file)) {
            Tree.fresh(directory);
            try {
                Tool.run(directory, List.of("apt-get", "download", name));
            } catch (BuildFailedException failure) {
                throw new BuildFailedException("the package " + name + " is missing; run 'sudo apt-get update', or"
                        + " install it. " + failure.getMessage());
            }
            String archive = Tree.list(directory).getFirst().toString();
            Tool.run(directory, List.of("dpkg-deb", "--extract", archive, "."));
        }
        return file;
    }
}
