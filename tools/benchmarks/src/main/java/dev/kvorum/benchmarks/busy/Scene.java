package dev.kvorum.benchmarks.busy;

import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** What happens to the busy cluster. */
public enum Scene {
    /** Three nodes become six. */
    GROW,
    /** Six nodes become three. */
    SHRINK,
    /** The third node is killed, and comes back without its volume. */
    REBUILD,
    /** A full backup. */
    BACKUP,
    /** All nodes restart, one after another. */
    RESTART;

    /** Reads scenes that can follow each other on a cluster that begins with three nodes. */
    public static List<Scene> parseAll(List<String> words) {
        List<Scene> scenes = words.stream().map(Scene::parse).toList();
        Scene due = GROW;
        for (Scene scene : scenes) {
            if (scene == due) {
                due = due == GROW ? SHRINK : GROW;
            } else if (scene == GROW || scene == SHRINK) {
                throw new IllegalArgumentException("grow and shrink must take turns, and grow comes first");
            }
        }
        return scenes;
    }

    private static Scene parse(String word) {
        return Stream.of(values())
                .filter(scene -> scene.word().equals(word))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(
                        "the scenes are grow, shrink, rebuild, backup and restart, not \"" + word + '"'));
    }

    String word() {
        return name().toLowerCase(Locale.ROOT);
    }
}
