package dev.kvorum.e2e.ground;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Takes the last release of {@code releases.txt} out of the history, into {@code target/last-release}. It stays there,
 * so its launcher builds it only once.
 */
public final class LastRelease {

    private static final String LINTERS = "(?s)<(compilerArgs|annotationProcessorPaths)>.*?</\\1>|<fork>true</fork>";

    private static final String QUICKLY = "-XX:TieredStopAtLevel=1 -Denforcer.skip=true -Dforbiddenapis.skip=true";

    private LastRelease() {}

    public static Release of(Path home) throws IOException {
        String[] last = Files.readAllLines(home.resolve("releases.txt")).stream()
                .filter(line -> !line.startsWith("#"))
                .toList()
                .getLast()
                .split(" ", 2);
        Path place = home.resolve("target/last-release").resolve(last[1]);
        if (!Files.isDirectory(place)) {
            unpack(home, last[1], place);
        }
        return new Release(place, last[0]);
    }

    /** Leaves the tests out: {@code ./kvorum test} looks for test classes in the whole checkout. */
    private static void unpack(Path home, String commit, Path place) throws IOException {
        Path begun = Files.createTempDirectory(Files.createDirectories(place.getParent()), "begun-");
        Path archive = begun.resolve("sources.tar");
        Shell.Result taken = Shell.run(
                "git", "-C", home.toString(), "archive", "-o", archive.toString(), commit, ":(exclude)*/src/test/*");
        if (taken.code() != 0) {
            throw new AssertionError("the history lacks the last release; `git fetch --unshallow`?\n" + taken.both());
        }
        Shell.run("tar", "-xf", archive.toString(), "-C", begun.toString()).mustSucceed();
        Files.delete(archive);
        // The release has passed its linters, which take most of the time of a build.
        Path pom = begun.resolve("pom.xml");
        Files.writeString(pom, Files.readString(pom).replaceAll(LINTERS, ""));
        Files.writeString(Files.createDirectory(begun.resolve(".mvn")).resolve("jvm.config"), QUICKLY);
        Files.move(begun, place);
    }
}
