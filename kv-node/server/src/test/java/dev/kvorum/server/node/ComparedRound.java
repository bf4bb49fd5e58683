package dev.kvorum.server.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.testkit.RedisTalk;
import dev.kvorum.testkit.RedisTalk.Said;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/**
 * Fills some keys on a node and on Redis, sends both the same random commands, and then reads all keys. The seed also
 * chooses the bucket, the protocol, and whether the collections are paged.
 */
final class ComparedRound {

    private static final int TURNS = 150;
    private static final String SCRIPT = "return redis.pcall(unpack(ARGV))";
    private static final String LIBRARY = """
            #!lua name=compared
            for resp = 2, 3 do
              redis.register_function('resp' .. resp, function(_, ARGV) redis.setresp(resp) %s end)
            end""".formatted(SCRIPT);
    private static final String UNORDERED = "HGETALL|HKEYS|HVALS|.RAND.*|SMEMBERS|SPOP|SUNION|SINTER|SDIFF";

    private final int seed;
    private final RedisTalk ours;
    private final RedisTalk theirs;
    private final boolean quorum;
    private final boolean crossSlot;
    private final SplittableRandom luck;
    private final FamilyCommands commands;
    private final Function<FamilyCommands, List<String>> draw;
    private final List<String> differences = new ArrayList<>();

    ComparedRound(int seed, RedisTalk ours, RedisTalk theirs, Function<FamilyCommands, List<String>> draw) {
        this.draw = draw;
        this.seed = seed;
        this.ours = ours;
        this.theirs = theirs;
        this.quorum = seed % 5 == 0;
        this.crossSlot = !quorum && seed % 3 == 1;
        this.luck = new SplittableRandom(~seed);
        this.commands = new FamilyCommands(seed, seed % 5 < 3 ? 5 : 300);
    }

    /** Ends soon after the first difference, because later ones may only follow from it. */
    List<String> differences() throws IOException {
        List<String> hello = List.of("HELLO", seed % 2 == 0 ? "2" : "3");
        theirs.ask(List.of(hello));
        List<String> bucket = List.of("KV.BUCKET", quorum ? "quorum" : crossSlot ? "cross" : "led");
        assertThat(ours.ask(List.of(hello, bucket, List.of("KV.LEVEL", "TIMEOUT", "30000"))))
                .endsWith("+OK", "+OK");
        compare(List.of(List.of("FUNCTION", "LOAD", "REPLACE", LIBRARY)));
        compare(commands.filling());
        for (int turn = 0; turn < TURNS && differences.isEmpty(); turn++) {
            compare(luck.nextInt(3) == 0 ? transaction() : pipeline());
        }
        for (int i = 0; i < FamilyCommands.KINDS.size() && differences.isEmpty(); i++) {
            compare(commands.keys(FamilyCommands.KINDS.get(i)).stream()
                    .flatMap(ComparedRound::reads)
                    .toList());
        }
        return differences;
    }

    private static Stream<List<String>> reads(String key) {
        return Stream.of(
                        "GET k",
                        "HGETALL k",
                        "SMEMBERS k",
                        "LRANGE k 0 -1",
                        "ZRANGE k 0 -1 WITHSCORES",
                        "XRANGE k - +",
                        "XINFO GROUPS k",
                        "XPENDING k g0 - + 999",
                        "PEXPIRETIME k")
                .map(form -> List.of(form.replace("k", key).split(" ", -1)));
    }

    /** In a quorum bucket, a command or transaction has only one key. */
    private List<String> next() {
        List<String> command = draw.apply(commands);
        List<String> keys = commands.lastKeys();
        if (quorum && keys.stream().distinct().count() > 1) {
            return next();
        }
        // Redis allows blocking pops in scripts only since 7.2.
        if (luck.nextInt(3) > 0 || command.getFirst().matches("B[LRZ].*")) {
            return command;
        }
        String script = luck.nextBoolean() ? SCRIPT : "redis.setresp(3) " + SCRIPT;
        if (command.contains("i64") || command.contains("u63")) {
            return command; // Lua rounds such a number up to 2^63, which Redis converts as its processor does
        }
        List<String> start =
                luck.nextBoolean() ? List.of("EVAL", script) : List.of("FCALL", "resp" + luck.nextInt(2, 4));
        List<String> declared = crossSlot ? keys.subList(0, luck.nextInt(keys.size() + 1)) : keys;
        return Stream.of(start, List.of("" + declared.size()), declared, command)
                .flatMap(List::stream)
                .toList();
    }

    /** Across slots, a few waiting commands run one after another, and more as one transaction. */
    private List<List<String>> pipeline() {
        int count = crossSlot && luck.nextInt(8) == 0 ? luck.nextInt(2, 12) : 1;
        return Stream.generate(this::next).limit(count).toList();
    }

    private List<List<String>> transaction() {
        List<List<String>> sent = new ArrayList<>(List.of(List.of("MULTI"), next()));
        List<String> keys = commands.lastKeys();
        for (int left = luck.nextInt(quorum ? 40 : 10); left > 0; left--) {
            List<String> command = next();
            if (!quorum || keys.equals(commands.lastKeys())) {
                sent.add(command);
            }
        }
        sent.add(List.of("EXEC"));
        return sent;
    }

    private void compare(List<List<String>> sent) throws IOException {
        List<Said> got = ours.askParsed(sent);
        List<Said> wanted = theirs.askParsed(sent);
        for (int i = 0; i < sent.size(); i++) {
            Said our = got.get(i);
            Said their = wanted.get(i);
            if (sent.get(i).equals(List.of("EXEC")) && our.head().equals(their.head())) {
                int steps = our.elements().size();
                for (int step = 0; step < steps; step++) {
                    compare(
                            "MULTI ",
                            sent.get(i - steps + step),
                            our.elements().get(step),
                            their.elements().get(step));
                }
            } else {
                compare("", sent.get(i), our, their);
            }
        }
    }

    /** Our error may have more text at its end. For a wrong arity in a script, it has the words of Valkey. */
    private void compare(String where, List<String> command, Said our, Said their) {
        String got = inOrder(command, our);
        String wanted = inOrder(command, their).replace("calling Redis command", "calling command");
        if (!(wanted.startsWith("-") ? got.startsWith(wanted) : got.equals(wanted))) {
            int from = Math.max(0, Arrays.mismatch(got.toCharArray(), wanted.toCharArray()) - 60);
            differences.add("seed %d: %s%.200s is %.150s, not %.150s"
                    .formatted(seed, where, command, got.substring(from), wanted.substring(from)));
        }
    }

    /** Drops the idle time of each pending entry, and each group's number of consumers, which grew in Redis 7.2. */
    private static Said withoutVarying(Said said) {
        List<Said> rows = new ArrayList<>();
        for (Said row : said.elements()) {
            List<Said> kept = new ArrayList<>(row.elements());
            if (kept.size() == 4 && kept.get(2).head().startsWith(":")) {
                kept.remove(2);
            } else if (kept.size() >= 8) {
                // Lua keeps neither the order of a map nor its nulls.
                kept = kept.stream()
                        .gather(Gatherers.windowFixed(2))
                        .filter(fact -> !fact.getFirst().head().endsWith("consumers"))
                        .sorted(Comparator.comparing(List::toString))
                        .flatMap(List::stream)
                        .toList();
            }
            rows.add(new Said(row.head(), kept));
        }
        return new Said(said.head(), rows);
    }

    /** Sorts the elements or pairs of an answer whose order Redis does not define. */
    private static String inOrder(List<String> command, Said said) {
        String name = command.get(command.getFirst().matches("EVAL|FCALL") ? 3 + Integer.parseInt(command.get(2)) : 0);
        if (name.matches("XPENDING|XINFO")) {
            return withoutVarying(said).toString();
        }
        if (name.startsWith("GEO")) {
            // Redis gives a double more digits than it needs. A script in RESP3 can pass one on as a string.
            return Pattern.compile((name.equals(command.getFirst()) ? "," : "(?:,|\\$\\d+ )") + "(-?\\d+\\.\\d+)")
                    .matcher(said.toString())
                    .replaceAll(number -> "," + Double.parseDouble(number.group(1)));
        }
        if (!name.matches(UNORDERED) || said.elements().isEmpty()) {
            return said.toString();
        }
        boolean flat = said.elements().getFirst().elements().isEmpty();
        int together = flat && (name.equals("HGETALL") || command.getLast().startsWith("WITH")) ? 2 : 1;
        return said.head()
                + said.elements().stream()
                        .gather(Gatherers.windowFixed(together))
                        .map(List::toString)
                        .sorted()
                        .toList();
    }
}
