package dev.kvorum.lua;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kvorum.core.redis.LimitPassed;
import dev.kvorum.core.redis.ScriptLimits;
import dev.kvorum.core.resp.Answer;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Scripts that would never end. Each line of {@code endless.txt} names the limit that ends its script. */
class LimitsTest {

    private static final String SLOW_TO_COMPILE = "time | local a return a" + " or a".repeat(200_000);

    private final LuaEngine untimed = new LuaEngine(Long.MAX_VALUE);

    static List<String> endless() {
        return Stream.concat(Echo.lines("endless.txt").stream(), Stream.of(SLOW_TO_COMPILE))
                .toList();
    }

    private static String script(String line) {
        return line.substring(line.indexOf('|') + 2);
    }

    @ParameterizedTest(name = "{index}")
    @MethodSource("endless")
    void anEndlessScriptEndsAtItsLimit(String line) {
        String limit = line.substring(0, line.indexOf(' '));
        LuaEngine engine = limit.equals("time") ? new LuaEngine() : untimed;
        assertThatThrownBy(() -> new Echo().run(engine, script(line)))
                .isInstanceOf(LimitPassed.class)
                .hasMessageContaining(limit);
        assertThat(new Echo().run(untimed, "return 1")).isEqualTo(Answer.ONE);
    }

    /** Prints how long each takes with the limits of a node. */
    @Test
    @Tag("slow")
    @EnabledIfSystemProperty(named = "kvorum.times", matches = "true")
    void eachEndsWithin100Ms() {
        LuaEngine.warmUp();
        var engine = new LuaEngine();
        assertThat(endless().stream().map(line -> processorMs(engine, script(line))))
                .allMatch(ms -> ms < 100);
    }

    private static long processorMs(LuaEngine engine, String script) {
        ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        long[] ns = {-threads.getCurrentThreadCpuTime(), -System.nanoTime()};
        try {
            throw new AssertionError(new Echo().run(engine, script));
        } catch (LimitPassed _) {
            ns[0] += threads.getCurrentThreadCpuTime();
            ns[1] += System.nanoTime();
        }
        System.out.printf(
                Locale.ROOT, "%3d ms processor %4d ms wall  %.90s%n", ns[0] / 1_000_000, ns[1] / 1_000_000, script);
        return ns[0] / 1_000_000;
    }

    @Test
    void theRunsOfOneRequestShareItsInstructions() {
        var request = new Echo();
        String script = "for i = 1, 990000 do end return 1";
        assertThat(request.run(untimed, script)).isEqualTo(Answer.ONE);
        assertThatThrownBy(() -> request.run(untimed, script)).isInstanceOf(LimitPassed.class);
    }

    @Test
    void aWideRunMayTakeMoreAndCanBeInterrupted() {
        var stop = new IllegalStateException("killed");
        var request = new Echo() {
            @Override
            public ScriptLimits limits() {
                return ScriptLimits.wide(32 << 20);
            }

            @Override
            public @Nullable RuntimeException interruption() {
                return calls > 0 ? stop : null;
            }
        };
        assertThat(request.run(untimed, "local t = {} for i = 1, 1e6 do t[i] = i end return #('x'):rep(5e6)"))
                .isEqualTo(Answer.integer(5_000_000));
        assertThatThrownBy(() ->
                        request.run(untimed, "local t, s = {}, ('x'):rep(1e6) for i = 1, 99 do t[i] = s end return t"))
                .hasMessageContaining("memory for one command or answer");
        assertThatThrownBy(() -> request.run(untimed, "redis.call('echo', 'x') while true do end"))
                .isSameAs(stop);
    }

    @Test
    void garbageIsCollectedBeforeItCounts() {
        String script = "local s = ('x'):rep(1e4) for i = 1, 3000 do local _ = s .. i end return 1";
        assertThat(new Echo().run(untimed, script)).isEqualTo(Answer.ONE);
    }

    @Test
    void aStateThatHoldsTooManyScriptsIsSpent() {
        var sandbox = new Sandbox(Long.MAX_VALUE);
        assertThat(sandbox.isSpent()).isFalse();
        IntStream.rangeClosed(0, 2_000)
                .forEach(n -> sandbox.metered(new Echo(), open -> open.compile(("return " + n).getBytes(UTF_8))));
        assertThat(sandbox.isSpent()).isTrue();
    }

    @Test
    void aLibraryAndItsFunctionShareTheLimits() {
        for (String half : List.of(
                "for i = 1, 6e5 do end", "local s = ('x'):rep(1e6) for i = 1, 4 do kept[#kept + 1] = s .. #kept end")) {
            String library = "local kept = {} " + half + " redis.register_function('f', function() " + half + " end)";
            assertThat(new LuaEngine(Long.MAX_VALUE).register(library, new Echo()))
                    .hasSize(1);
            assertThatThrownBy(() -> new Echo().callIn(new LuaEngine(Long.MAX_VALUE), library))
                    .isInstanceOf(LimitPassed.class);
            assertThatThrownBy(() -> untimed.register(library + " while true do " + half + " end", new Echo()))
                    .isInstanceOf(LimitPassed.class);
        }
    }
}
