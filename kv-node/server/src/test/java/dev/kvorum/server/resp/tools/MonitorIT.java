package dev.kvorum.server.resp.tools;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.access.Access;
import dev.kvorum.core.access.AdminRole;
import dev.kvorum.core.access.Right;
import dev.kvorum.core.access.Rights;
import dev.kvorum.core.access.User;
import dev.kvorum.server.door.FakeUsers;
import dev.kvorum.server.door.RawSocket;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class MonitorIT extends FakeCluster {

    @Test
    void commandsOfAllNodesAreShownAsRedisShowsThem() {
        users(FakeUsers.user("shop", "orders"));
        RawSocket monitor = open(0, "MONITOR");
        RawSocket other = open(1, "ECHO \"a\\\"b\\r\\n\\xff\"");
        assertThat(reply(monitor))
                .matches("\\d+\\.\\d{6} \\[0 127.0.0.1:\\d+] .*")
                .endsWith("\"ECHO\" \"a\\\"b\\r\\n\\xff\"");
        List.of("SET k " + "v".repeat(300), "CONFIG SET requirepass secret", login("shop"), "GET end")
                .forEach(command -> ask(other, command));
        assertThat(commandsUntil(monitor, "end"))
                .containsExactly("SET k " + "v".repeat(256) + "... (44 more bytes)", "AUTH (redacted)");
        assertThat(ask(open(2), "CLIENT LIST")).contains(" flags=O ");
    }

    @Test
    void aUserSeesOnlyWhatItMayRead() {
        users(reader("eu:"), FakeUsers.user("shop", "orders"), FakeUsers.user("stranger", "default"));
        RawSocket monitor = open(0, login("reader"), "MONITOR");
        open(1, login("stranger"), "GET eu:1", "PUBLISH eu:news x", "ECHO eu:1");
        open(
                1,
                login("shop"),
                "SET eu:1 a",
                "SET us:1 b",
                "MGET eu:1 us:1",
                "EVAL x 1 eu:1 us:1",
                "KEYS us:*",
                "SORT eu:1 BY us:*",
                "PUBLISH us:news x",
                "PUBLISH eu:news y",
                "ECHO us:1",
                "GET eu:end");
        assertThat(commandsUntil(monitor, "eu:end")).containsExactly("SET eu:1 a", "PUBLISH eu:news y");
    }

    @Test
    void itEndsWithThePermission() {
        users(reader(""));
        RawSocket monitor = open(0, login("reader"), "MONITOR");
        users(FakeUsers.user("reader", new Rights("orders", List.of(), AdminRole.NONE, 0)));
        assertThat(monitor.readAll()).startsWith("-NOPERM ");
    }

    @Test
    void eachCommandOfAFloodIsShownOrCountedAsDropped() {
        RawSocket monitor = open(0, "MONITOR");
        RawSocket flooding = open(1);
        nodes.getFirst().fixture().standStillDuring(() -> {
            for (int batch = 0; batch < 20; batch++) {
                flooding.send(("ECHO " + "x".repeat(250) + "\r\n").repeat(100)).read(258 * 100);
            }
            return true;
        });
        long shown = 0;
        long dropped = 0;
        while (shown + dropped < 2_000) {
            String line = reply(monitor);
            shown += line.contains("ECHO") ? 1 : 0;
            dropped += line.contains("(dropped)") ? Long.parseLong(line.replaceAll(".* \"(\\d+)\"", "$1")) : 0;
        }
        assertThat(dropped).isPositive().isEqualTo(2_000 - shown);
        assertThat(ask(monitor, "RESET")).isEqualTo("RESET");
        ask(flooding, "PING");
        assertThat(monitor.isSilentFor(150)).isTrue();
    }

    private static User reader(String prefix) {
        var right = new Right("orders", prefix, List.of(Access.READ));
        return FakeUsers.user("reader", new Rights("orders", List.of(right), AdminRole.NONE, 0));
    }

    private static List<String> commandsUntil(RawSocket monitor, String key) {
        List<String> commands = new ArrayList<>();
        for (String line = reply(monitor); !line.endsWith('"' + key + '"'); line = reply(monitor)) {
            commands.add(line.substring(line.indexOf('"')).replace("\"", ""));
        }
        return commands;
    }
}
