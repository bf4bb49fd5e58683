package dev.kvorum.sim;

import dev.kvorum.sim.engine.Luck;
import dev.kvorum.sim.plant.Checkout;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.LongStream;

/** The file that names, for each planted bug, the seed that last found it. */
final class KeptSeeds {
    private final Path file;
    private final Map<String, Long> seeds = new LinkedHashMap<>();

    KeptSeeds(Path file) {
        this.file = file;
        Checkout.read(file)
                .lines()
                .map(line -> line.split(" ", 2))
                .forEach(words -> seeds.put(words[0], Long.parseLong(words[1])));
    }

    static KeptSeeds ofCheckout() {
        return new KeptSeeds(Checkout.BUGS.resolve("seeds.txt"));
    }

    /**
     * The seeds to try for a bug, without end: the kept one, and then its variants in turn with the seeds from 1. A
     * change of the code mostly shifts only the timing of a run, so a variant soon meets the bug again.
     */
    LongStream candidates(String bug) {
        Long kept = seeds.get(bug);
        return LongStream.iterate(0, i -> i + 1).map(i -> {
            if (kept == null) {
                return i + 1;
            }
            return i == 0 ? kept : i % 2 == 0 ? i / 2 : Luck.variantOf(kept, i / 2);
        });
    }

    /** Writes the file at once, so that an interrupted search loses nothing. */
    void keep(String bug, long seed) {
        seeds.put(bug, seed);
        try {
            Files.write(
                    file,
                    seeds.entrySet().stream()
                            .map(entry -> entry.getKey() + " " + entry.getValue())
                            .toList());
        } catch (IOException unwritable) {
            throw new UncheckedIOException(unwritable);
        }
    }
}
