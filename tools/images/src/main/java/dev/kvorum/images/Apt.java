package dev.kvorum.images;

import static java.util.Objects.requireNonNull;

import dev.kvorum.testkit.Directories;
import dev.kvorum.testkit.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Downloads and unpacks Debian's packages of either architecture, without root. It runs apt with package lists of its
 * own, so apt verifies the signatures, and the computer's installed packages play no part. The cache keeps the newest
 * version of each package. Use it only while you hold the {@link Workplace}.
 */
final class Apt {

    private static final Duration LIFE_OF_LISTS = Duration.ofHours(1);

    private final Path cache;

    private Apt(Path cache) {
        this.cache = cache;
    }

    /** With the user's cache and this computer's mirrors. */
    static Apt open() throws BuildFailedException, IOException, InterruptedException {
        if (!Shell.has("apt-get") || !Shell.has("dpkg-deb")) {
            throw new BuildFailedException("the images are made from Debian packages, and this machine has no apt-get"
                    + " and dpkg-deb: build them on Debian or Ubuntu, or in a container of one");
        }
        Path caches = Path.of(System.getenv().getOrDefault("XDG_CACHE_HOME", ""));
        if (!caches.isAbsolute()) {
            caches = Path.of(System.getenv().getOrDefault("HOME", System.getProperty("user.home")), ".cache");
        }
        Path cache = Files.createDirectories(caches.resolve("kvorum/debian"));
        return open(cache, AptSources.find(cache), Instant.now());
    }

    /** Renews the package lists if they are old, or of other sources. */
    static Apt open(Path cache, String sources, Instant now)
            throws BuildFailedException, IOException, InterruptedException {
        Files.createDirectories(cache.resolve("lists/partial"));
        Files.writeString(cache.resolve("apt.conf"), configuration(cache));
        Path file = cache.resolve("debian.sources");
        Path updated = cache.resolve("updated");
        if (!Files.exists(file) || !Files.readString(file).equals(sources)) {
            Files.deleteIfExists(updated);
            Files.writeString(file, sources);
        }
        var apt = new Apt(cache);
        if (!Files.exists(updated)
                || Files.getLastModifiedTime(updated).toInstant().isBefore(now.minus(LIFE_OF_LISTS))) {
            apt.update(updated);
        }
        return apt;
    }

    /** Is read after the computer's configuration, whose proxies stay. Its hooks would need root. */
    private static String configuration(Path cache) {
        return """
                #clear APT::Update::Pre-Invoke;
                #clear APT::Update::Post-Invoke;
                #clear APT::Update::Post-Invoke-Success;
                #clear APT::Default-Release;
                #clear APT::Architectures;
                APT::Architectures { "amd64"; "arm64"; };
                APT::Update::Error-Mode "any";
                APT::Get::AllowUnauthenticated "false";
                Acquire::AllowInsecureRepositories "false";
                Acquire::AllowDowngradeToInsecureRepositories "false";
                Acquire::Languages "none";
                Acquire::Retries "3";
                Dir::Cache "%1$s";
                Dir::State::Lists "%1$s/lists";
                Dir::State::Status "/dev/null";
                Dir::Etc::SourceList "%1$s/debian.sources";
                Dir::Etc::SourceParts "/dev/null";
                Dir::Etc::Preferences "/dev/null";
                Dir::Etc::PreferencesParts "/dev/null";
                """.formatted(cache);
    }

    private void update(Path updated) throws BuildFailedException, IOException, InterruptedException {
        try {
            run(Machine.present(), cache, List.of("update"));
            Files.writeString(updated, "");
        } catch (BuildFailedException failure) {
            if (!Files.exists(updated)) {
                throw new BuildFailedException("cannot get Debian's package lists; " + AptSources.SETTING
                        + " selects other mirrors or keys. " + failure.getMessage());
            }
            System.err.println("Continuing with Debian's package lists of " + Files.getLastModifiedTime(updated)
                    + ", which may lack security updates. " + failure.getMessage());
        }
    }

    /** The file name and checksum of the newest version of each package, by its name. Downloads nothing. */
    Map<String, String> offered(Machine machine, List<String> names)
            throws BuildFailedException, IOException, InterruptedException {
        Map<String, String> offers = new TreeMap<>();
        run(machine, cache, download(names, "--print-uris"))
                .lines()
                .filter(line -> line.startsWith("'"))
                .map(line -> line.substring(line.lastIndexOf("' ") + 2))
                .forEach(offer -> offers.put(nameIn(offer), offer));
        return offers;
    }

    DebianPackage fetch(Machine machine, String name) throws BuildFailedException, IOException, InterruptedException {
        return fetch(machine, List.of(name)).getFirst();
    }

    /** The newest version of these packages, without their dependencies. */
    List<DebianPackage> fetch(Machine machine, List<String> names)
            throws BuildFailedException, IOException, InterruptedException {
        Path packages = cache.resolve(machine.architecture());
        Map<String, String> offers = offered(machine, names);
        List<String> missing = new ArrayList<>();
        for (String name : names) {
            Path kept = packages.resolve(name).resolve("offer");
            if (!Files.exists(kept) || !Files.readString(kept).equals(offers.get(name))) {
                missing.add(name);
            }
        }
        if (!missing.isEmpty()) {
            System.err.println("Downloading for " + machine.architecture() + ": " + String.join(", ", missing) + " …");
            Path downloads = Tree.fresh(cache.resolve("downloads")).root();
            run(machine, downloads, download(missing));
            for (Path archive : Tree.list(downloads)) {
                String name = nameIn(archive.getFileName().toString());
                unpack(archive, packages.resolve(name));
                // Comes last, so that what an interrupted build has unpacked is never used.
                Files.writeString(packages.resolve(name).resolve("offer"), offers.getOrDefault(name, ""));
            }
            Directories.delete(downloads);
        }
        List<DebianPackage> fetched = new ArrayList<>();
        for (String name : names) {
            Path place = packages.resolve(name);
            var control = new Control(Files.readString(place.resolve("control")));
            fetched.add(new DebianPackage(control, new Tree(place.resolve("root"))));
        }
        return fetched;
    }

    private static void unpack(Path archive, Path place)
            throws BuildFailedException, IOException, InterruptedException {
        Files.deleteIfExists(place.resolve("offer"));
        Tree.fresh(place);
        Tree files = new Tree(place.resolve("root"));
        Tool.run(place, List.of("dpkg-deb", "--extract", archive.toString(), "root"));
        Files.writeString(
                place.resolve("control"), Tool.run(place, List.of("dpkg-deb", "--field", archive.toString())));
        // Packages link to their own files by absolute paths, which would lead to the files of this computer.
        try (Stream<Path> all = Files.walk(files.root())) {
            for (Path link : all.filter(Files::isSymbolicLink).toList()) {
                Path target = Files.readSymbolicLink(link);
                if (target.isAbsolute()) {
                    Files.delete(link);
                    Files.createSymbolicLink(
                            link, requireNonNull(link.getParent()).relativize(files.at(target.toString())));
                }
            }
        }
    }

    private static List<String> download(List<String> names, String... options) {
        return Stream.of(List.of("download"), List.of(options), names)
                .flatMap(List::stream)
                .toList();
    }

    private static String nameIn(String fileName) {
        return fileName.substring(0, fileName.indexOf('_'));
    }

    private String run(Machine machine, Path directory, List<String> arguments)
            throws BuildFailedException, IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of("apt-get", "-qq", "-c", cache + "/apt.conf"));
        command.addAll(List.of("-o", "APT::Architecture=" + machine.architecture()));
        command.addAll(List.of("-o", "Dir::Cache::pkgcache=" + machine.architecture() + ".bin"));
        command.addAll(List.of("-o", "Dir::Cache::srcpkgcache="));
        command.addAll(arguments);
        return Tool.run(directory, command);
    }
}
