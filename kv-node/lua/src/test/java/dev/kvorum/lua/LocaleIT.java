package dev.kvorum.lua;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.kvorum.testkit.Shell;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs a script in a Turkish process, which has a decimal comma, its own order and its own capital of i. */
class LocaleIT {

    private static final String LOCALE = "tr_TR.ISO-8859-9";
    private static final String SCRIPT = """
            return table.concat({cjson.encode({3/2}), tostring(tonumber('1.5')), 'x' .. 1/2,
                string.format('%.1f', 5/2), tostring('B' < 'a'), ('i'):upper():byte()}, ' ')
            """;

    public static void main(String[] arguments) {
        System.out.println(
                System.getProperty("user.language") + " " + new Echo().run(new LuaEngine(Long.MAX_VALUE), SCRIPT));
    }

    @Test
    void scriptsIgnoreTheLocaleOfTheHost(@TempDir Path directory) throws Exception {
        assumeTrue(Files.exists(Path.of("/usr/share/i18n/locales/tr_TR")), "the package locales is not installed");
        Shell.run("localedef", "-i", "tr_TR", "-f", "ISO-8859-9", directory + "/" + LOCALE)
                .mustSucceed();
        Shell child = Shell.java(LocaleIT.class).environment(Map.of("LOCPATH", directory.toString(), "LC_ALL", LOCALE));

        assertThat(child.runWithin(Duration.ofMinutes(1)).orFail()).contains("tr \"[1.5] 1.5 x0.5 2.5 true 73\"");
    }
}
