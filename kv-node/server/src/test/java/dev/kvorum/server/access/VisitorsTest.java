package dev.kvorum.server.access;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import dev.kvorum.core.access.AdminRole;
import dev.kvorum.core.access.Rights;
import dev.kvorum.core.access.User;
import dev.kvorum.core.access.Users;
import dev.kvorum.keys.Policy;
import dev.kvorum.server.door.FakeUsers;
import io.netty.channel.embedded.EmbeddedChannel;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.slf4j.LoggerFactory;

@Isolated
class VisitorsTest {

    private static final User SHOP = FakeUsers.user("shop", "orders");

    private Policy policy = Policy.OPEN;
    private @Nullable Users users = FakeUsers.of(SHOP);
    private long nowMs;
    private final AccessControl keeper = new AccessControl(() -> policy, () -> users, () -> nowMs, () -> nowMs);
    private final Visitors visitors = keeper.visitors("resp");
    private final List<String> closed = new ArrayList<>();

    @Test
    void anOpenClusterKeepsSilentConnectionsAndCountsThem() {
        IntStream.range(0, 1_100).forEach(number -> enter("c" + number));
        sweepAt(60_000);

        assertThat(closed).isEmpty();
        assertThat(keeper.anonymousClients()).isEqualTo(1_100);
    }

    @Test
    void theOldestConnectionWithoutALoginMakesRoom() {
        policy = FakeUsers.NO_ANONYMOUS;
        logIn(enter("user"), "shop");
        IntStream.range(0, 1_026).forEach(number -> enter("c" + number));

        assertThat(closed).containsExactly("c0", "c1");
    }

    @Test
    void nothingButALoginExtendsTheTenSeconds() {
        policy = FakeUsers.NO_ANONYMOUS;
        enter("silent");
        ConnectionAuth busy = enter("busy");
        ConnectionAuth late = enter("late");
        sweepAt(9_999);
        logIn(busy, "nobody");
        busy.withoutPassword();
        logIn(late, "shop");
        assertThat(closed).isEmpty();

        sweepAt(10_000);
        assertThat(closed).containsExactly("silent", "busy");
    }

    @Test
    void anEndedPasswordClosesOnlyItsOwnConnections() {
        users = FakeUsers.rotated(SHOP, 5_000);
        logIn(enter("old"), "former");
        logIn(enter("new"), "shop");
        sweepAt(4_999);
        assertThat(closed).isEmpty();

        sweepAt(5_000);
        assertThat(closed).containsExactly("old");
    }

    @Test
    void theLastUserDoesNotBecomeAnonymousWhenItIsDeleted() {
        ConnectionAuth visitor = enter("user");
        logIn(visitor, "shop");
        users = Users.NONE;

        assertThat(visitor.verdict()).isEqualTo(Verdict.LOGIN_NEEDED);
    }

    @Test
    void clientsCountUntilTenSecondsAfterTheyWereLastSeen() {
        var channel = new EmbeddedChannel();
        visitors.enter(channel, () -> {}).verdict();
        channel.finishAndReleaseAll();
        ConnectionAuth proxy = enter("proxy");
        proxy.withoutPassword();
        logIn(proxy, "shop");
        sweepAt(0);
        sweepAt(9_000);
        assertThat(List.of(keeper.plainClients(), keeper.anonymousClients())).containsExactly(2, 2);

        sweepAt(11_000);
        assertThat(List.of(keeper.plainClients(), keeper.anonymousClients())).containsExactly(1, 0);
    }

    @Test
    void doorsShareAUsersTokens() {
        users = FakeUsers.of(FakeUsers.user("shop", new Rights("orders", List.of(), AdminRole.NONE, 1)));
        ConnectionAuth one = enter("one");
        ConnectionAuth other = keeper.visitors("http").enter(new EmbeddedChannel(), () -> {});
        logIn(one, "shop");
        logIn(other, "shop");

        assertThat(List.of(one.takeToken(), other.takeToken())).containsExactly(0L, 1_000L);
    }

    @Test
    void theAuditLogNamesOnlyUsersThatExist() {
        var logger = (Logger) LoggerFactory.getLogger(AccessControl.AUDIT_LOGGER);
        var log = new ListAppender<ILoggingEvent>();
        log.start();
        logger.addAppender(log);
        ConnectionAuth visitor = enter("user");
        visitor.logIn(FakeUsers.password("shop"), "shop".getBytes(UTF_8));
        visitor.logIn("shop", FakeUsers.password("typo").getBytes(UTF_8));
        logIn(visitor, "shop");
        logger.detachAppender(log);

        assertThat(log.list)
                .map(ILoggingEvent::getMessage)
                .noneMatch(line -> line.contains("password"))
                .map(JsonObject::new)
                .map(line -> line.getString("user") + " " + line.getString("outcome"))
                .containsExactly("null unauthenticated", "shop unauthenticated", "shop ok");
    }

    private ConnectionAuth enter(String label) {
        return visitors.enter(new EmbeddedChannel(), () -> closed.add(label));
    }

    private static void logIn(ConnectionAuth visitor, String name) {
        visitor.logIn(null, FakeUsers.password(name).getBytes(UTF_8));
    }

    private void sweepAt(long ms) {
        nowMs = ms;
        visitors.sweep();
    }
}
