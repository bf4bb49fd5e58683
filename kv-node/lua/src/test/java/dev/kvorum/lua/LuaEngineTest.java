package dev.kvorum.lua;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kvorum.core.redis.NotLoaded;
import dev.kvorum.core.resp.Answer;
import dev.kvorum.core.resp.CommandError;
import dev.kvorum.core.resp.Words;
import java.util.List;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class LuaEngineTest {

    private final LuaEngine engine = new LuaEngine(Long.MAX_VALUE);

    /** Expressions, each followed by the recorded answer of Redis 7.0. */
    static Stream<List<String>> recorded() {
        return Echo.lines("answers.txt").stream().gather(Gatherers.windowFixed(2));
    }

    private String run(String script) {
        return show(new Echo().run(engine, script));
    }

    private static String show(Answer answer) {
        return switch (answer) {
            case Answer.Array(List<Answer> all) ->
                all.stream().map(LuaEngineTest::show).toList().toString();
            case Answer.Int(long value) -> Long.toString(value);
            case Answer.Status(String text) -> "+" + text;
            case Answer.Failure(String line) -> "-" + line;
            case Answer.Nil _ -> "nil";
            default -> answer.toString();
        };
    }

    @ParameterizedTest
    @MethodSource("recorded")
    void answersAsRedisDoes(List<String> pair) {
        assertThat(run("return " + pair.getFirst())).isEqualTo(pair.getLast().strip());
    }

    @Test
    void onlyHarmlessGlobalsExist() {
        assertThat(run("local t = {} for k in pairs(_G) do t[#t + 1] = k end table.sort(t)"
                        + " return table.concat(t, ' ')"))
                .isEqualTo("\"ARGV KEYS _G _VERSION assert bit cjson cmsgpack collectgarbage error getmetatable ipairs"
                        + " math next pairs pcall rawequal rawget rawset redis select server setmetatable string"
                        + " struct table tonumber tostring type unpack xpcall\"");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "x = 1",
                "redis.call = 1",
                "rawset(_G, 'x', 1)",
                "table.insert(math, 1)",
                "setmetatable(string, {})",
                "getmetatable('').__index = {}",
                "getmetatable(_G).__index = nil"
            })
    void whatScriptsShareCannotBeChanged(String script) {
        assertThat(run(script)).contains("Attempt to modify a readonly table");
    }

    @Test
    void settingsEndWithTheirScript() {
        String probe = "return {true, cjson.encode({{1 / 3}}), math.random(1e9), #KEYS}";
        String before = run(probe);
        assertThat(run("redis.setresp(3) cjson.encode_number_precision(2) math.randomseed(1) KEYS[1] = 1 " + probe))
                .contains("[[0.33]]", "true");
        assertThat(run(probe)).isEqualTo(before);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "local function f() return 1 + f() end f()",
                "return setmetatable({}, {__index = function(t, k) return t[k] end}).x",
                "local t = {} t[1] = t cjson.encode(t)",
                "cmsgpack.unpack(('\\145'):rep(1e5))",
                "cmsgpack.unpack(('\\1'):rep(1e5))",
                "struct.unpack(('b'):rep(1e4), ('x'):rep(1e4))",
                "string.find('', ('a?'):rep(1e5))",
                "unpack({}, -2 ^ 31, 2 ^ 31 - 1)",
                "error()",
                "error({})"
            })
    void whatIsTooDeepOrMalformedIsAnOrdinaryError(String script) {
        assertThat(run(script)).startsWith("-ERR ");
    }

    @Test
    void onlySourceTextCompiles() {
        for (String text : List.of("\033Lua", "return (", "return " + "(".repeat(10_000))) {
            assertThatThrownBy(() -> run(text)).isInstanceOf(CommandError.class).hasMessageContaining("compiling");
        }
    }

    @Test
    void anErrorNamesItsLine() {
        assertThat(run("#!lua\npcall(bit.bnot)\nreturn redis.call({})")).endsWith("on @user_script:3.");
    }

    @Test
    void typesOfResp3SurviveAScriptThatAsksForThem() {
        Answer typed = new Answer.Pairs(
                List.of(Answer.bulk("a"), Answer.array(Answer.real(1.5), new Answer.Members(List.of(Answer.ONE)))));
        var request = new Echo() {
            @Override
            public Answer call(Words words) {
                return typed;
            }
        };
        assertThat(request.run(engine, "redis.setresp(3) return redis.call('x')"))
                .isEqualTo(typed);
        assertThat(show(request.run(engine, "return redis.call('x')"))).isEqualTo("[\"a\", [\"1.5\", [1]]]");
    }

    @Test
    void busyWorkAfterAGuessIsCutShort() {
        var request = new Echo() {
            @Override
            public long cutShortAt(long usedUnits) {
                return calls == 0 ? Long.MAX_VALUE : 10_000;
            }
        };
        for (String work : List.of("", "pcall(function() while true do end end)", "cjson.encode({1})")) {
            request.calls = 0;
            assertThatThrownBy(() -> request.run(engine, "redis.call('get') while true do " + work + " end"))
                    .isInstanceOf(NotLoaded.class);
        }
        assertThat(run("for i = 1, 50000 do end return 1")).isEqualTo("1");
    }

    @Test
    void aScriptCannotCatchTheLackOfAKey() {
        var request = new Echo() {
            @Override
            public Answer call(Words words) {
                calls++;
                throw new NotLoaded();
            }
        };
        assertThatThrownBy(() -> request.run(engine, "pcall(redis.pcall, 'get') redis.call('set')"))
                .isInstanceOf(NotLoaded.class);
        assertThat(request.calls).isOne();
        assertThat(run("return 1")).isEqualTo("1");
    }

    @Test
    void aFunctionSeesNothingOfEarlierRuns() {
        String library =
                "local n = 0 redis.register_function('f', function() n = n + 1 return {n, rawget(_G, 'ARGV')} end)";
        for (int turn = 0; turn < 2; turn++) {
            assertThat(run("ARGV[1] = 'secret' redis.register_function('f', type)"))
                    .contains("only be called on");
            assertThat(show(new Echo().callIn(engine, library))).isEqualTo("[1]");
            assertThat(show(new Echo().callIn(engine, ""))).contains("attempt to call a nil value");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"redis.call('get')", "redis.pcall('get')", "x = 1", "redis.call = 1", "return os"})
    void aLibraryChangesNothingWhileItLoads(String library) {
        var request = new Echo();
        assertThatThrownBy(() -> engine.register(library, request)).hasMessageContaining("Error registering");
        assertThat(request.calls).isZero();
        assertThat(run("return redis.call('x')")).isEqualTo("\"x\"");
    }

    @Test
    void aScriptCanAskForItsRights() {
        assertThat(run("return {redis.acl_check_cmd('get'), redis.acl_check_cmd('set')}"))
                .isEqualTo("[1, nil]");
    }
}
