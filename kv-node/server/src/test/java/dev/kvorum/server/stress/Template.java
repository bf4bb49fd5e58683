package dev.kvorum.server.stress;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.redis.ScriptTexts;
import dev.kvorum.core.redis.Spec;
import dev.kvorum.core.redis.table.Specs;
import dev.kvorum.core.ring.BucketTraits;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A line of {@code stress-requests.txt}, which explains the placeholders.
 *
 * @param name a command, or a route as {@code METHOD:path}
 * @param normalError matches part of the error that the request may get on a quiet node; empty if it must succeed
 */
record Template(String name, String text, String normalError) {

    static final int STRINGS = 100;
    private static final String BIG = "v".repeat(BucketTraits.MAX_PAIR_BYTES - 1_100);
    private static final String LUA =
            "local t = {} for i = 1, 2000 do t[i] = tostring(i * 7919 % 4001) end table.sort(t) return t[1]";
    private static final Pattern PLACEHOLDER = Pattern.compile("@|\\$[a-z]+");
    private static final Pattern REPEATED = Pattern.compile("(.+)\\*(\\d+)");

    /** At least one template for each of these commands and routes. */
    static List<Template> covering(List<String> names) throws IOException {
        List<Template> all = new ArrayList<>();
        for (String line : Files.readAllLines(Path.of("src/test/resources/stress-requests.txt"))) {
            if (!line.isEmpty() && !line.startsWith("#")) {
                String[] parts = (line + " | ").split(" \\| ", -1);
                Stream.of(parts[0].split(" ", -1)).forEach(name -> all.add(new Template(name, parts[1], parts[2])));
            }
        }
        List<String> listed = all.stream().map(Template::name).toList();
        assertThat(names).containsAll(listed);
        names.stream()
                .filter(name -> !listed.contains(name))
                .sorted()
                .map(Template::derived)
                .forEach(all::add);
        return all;
    }

    private static Template derived(String name) {
        StringBuilder text = new StringBuilder(name.contains(":") ? "?" : "@");
        Spec spec = Specs.named(name);
        for (int at = 1; spec != null && at < Math.abs(spec.arity()); at++) {
            boolean isKey = at >= spec.places().first()
                    && (at <= spec.places().last() || spec.places().last() < 0);
            text.append(isKey ? " $key" : " 1");
        }
        return new Template(name, text.toString(), "");
    }

    static String element(int number) {
        return Integer.toString(100_000 + number).substring(1) + "e".repeat(95);
    }

    boolean isRoute() {
        return name.contains(":");
    }

    /** These leave the other requests no data. */
    boolean clears() {
        return name.startsWith("FLUSH");
    }

    boolean pops() {
        return text.contains("$jobs");
    }

    Jobs jobs(Bucket bucket) {
        return Jobs.of(bucket, group());
    }

    boolean isNormal(String error) {
        return !normalError.isEmpty()
                && Pattern.compile(normalError).matcher(error).find();
    }

    /** The words of each command; for a route, one list. */
    List<List<String>> draw(Bucket bucket, SplittableRandom random) {
        String[] head = text.split("(?<=^\\d{1,4})x ", 2);
        List<List<String>> commands = new ArrayList<>();
        for (int left = head.length == 1 ? 1 : Integer.parseInt(head[0]); left > 0; left--) {
            for (String command : head[head.length - 1].split(" ; ", -1)) {
                commands.add(Stream.of(command.split(" ", -1))
                        .flatMap(this::repeated)
                        .map(word -> filled(word, bucket, random))
                        .toList());
            }
        }
        return commands;
    }

    private Stream<String> repeated(String word) {
        Matcher repeated = REPEATED.matcher(word);
        if (!repeated.matches()) {
            return Stream.of(word);
        }
        List<String> group = List.of(repeated.group(1).split(",", isRoute() ? 1 : -1));
        return Collections.nCopies(Integer.parseInt(repeated.group(2)), group).stream()
                .flatMap(List::stream);
    }

    private String filled(String word, Bucket bucket, SplittableRandom random) {
        if (word.equals("$big")) {
            return BIG;
        }
        return PLACEHOLDER.matcher(word).replaceAll(found -> switch (found.group()) {
            case "@" -> name;
            case "$key" -> key(random);
            case "$jobs" -> jobs(bucket).key();
            case "$s" -> "s" + random.nextInt(STRINGS);
            case "$t" -> "t" + random.nextInt(STRINGS);
            case "$medium" -> BIG.substring(0, 10_000);
            case "$new" -> "new" + random.nextInt(20);
            case "$m" -> element(random.nextInt(bucket.elements));
            case "$n" -> Integer.toString(random.nextInt(1 << 30));
            case "$big" -> BIG;
            case "$long" -> BIG.substring(0, 1_000);
            case "$lua" -> LUA;
            case "$spin" -> "for i = 1, 3e6 do type(i) end";
            case "$huge" -> BIG.repeat(32);
            case "$sha" -> ScriptTexts.sha(LUA.getBytes(StandardCharsets.UTF_8));
            case "$library" ->
                "#!lua name=stress\nredis.register_function{function_name='f', flags={'no-writes'},"
                        + " callback=function() " + LUA + " end}";
            default -> throw new IllegalArgumentException("unknown placeholder in " + word);
        });
    }

    private String group() {
        return Objects.requireNonNull(Specs.named(name)).group().name().toLowerCase(Locale.ROOT);
    }

    private String key(SplittableRandom random) {
        String group = group();
        return Bucket.COLLECTIONS.stream().anyMatch(each -> each.key().equals(group))
                ? group
                : "s" + random.nextInt(STRINGS);
    }

    @Override
    public String toString() {
        return name + " | " + text;
    }
}
