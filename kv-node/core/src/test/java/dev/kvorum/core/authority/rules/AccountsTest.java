package dev.kvorum.core.authority.rules;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.access.Access;
import dev.kvorum.core.access.Account;
import dev.kvorum.core.access.AdminRole;
import dev.kvorum.core.access.Login;
import dev.kvorum.core.access.PasswordHash;
import dev.kvorum.core.access.Right;
import dev.kvorum.core.access.Rights;
import dev.kvorum.core.access.User;
import dev.kvorum.core.access.Users;
import dev.kvorum.core.authority.command.Command;
import dev.kvorum.core.authority.command.Command.DeleteUser;
import dev.kvorum.core.authority.command.Command.PutUser;
import dev.kvorum.core.authority.command.CommandResult;
import dev.kvorum.core.authority.command.RefusalCode;
import dev.kvorum.core.authority.command.Start;
import dev.kvorum.core.authority.command.VolumeStart;
import dev.kvorum.core.authority.state.AuthorityState;
import dev.kvorum.core.authority.state.StateDraft;
import dev.kvorum.core.authority.state.StateForm;
import dev.kvorum.core.ring.Feature;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class AccountsTest {

    private final Cluster cluster = raised();

    static Cluster raised() {
        Cluster cluster = Cluster.running(3);
        IntStream.range(0, 3).forEach(node -> update(cluster, node));
        cluster.apply(new Command.RaiseFeatureLevel(Feature.SECURITY.level()));
        return cluster;
    }

    private static void update(Cluster cluster, int node) {
        cluster.apply(new Command.Register(Start.ofThisBuild(Cluster.ID, 1, Cluster.place(node), process(node, 2))));
    }

    private static VolumeStart process(int node, int boot) {
        return Cluster.start(node, 100 + node, boot).volume();
    }

    static String password(int number) {
        return "a password with the number " + number;
    }

    static User user(Cluster cluster, String name, int password) {
        PasswordHash hash = PasswordHash.ofNew(cluster.state.charter().salt(), password(password));
        return new User(name, Rights.on("shop"), hash, null);
    }

    private static PutUser put(User user) {
        return new PutUser(user, 0, OptionalLong.empty());
    }

    @Test
    void usersWaitForTheLevelThatAllBuildsMustKnow() {
        Cluster old = Cluster.running(3);
        update(old, 0);
        update(old, 1);
        assertThat(old.state.canEnable(Feature.SECURITY)).isFalse();
        update(old, 2);
        assertThat(old.state.canEnable(Feature.SECURITY)).isTrue();
        assertThat(old.refusal(put(user(old, "shop", 1)))).isEqualTo(RefusalCode.BUILD_TOO_OLD);
        assertThat(cluster.state.canEnable(Feature.SECURITY)).isFalse();
    }

    @Test
    void theStoredStateGainsASectionOnlyWithTheFirstUser() {
        cluster.apply(new DeleteUser("nobody"));
        assertThat(StateForm.sections(cluster.state)).containsOnlyKeys(0, 1, 2, 3, 16);
        AuthorityState before = cluster.state;
        cluster.apply(put(user(cluster, "shop", 1)));
        assertThat(StateForm.sections(cluster.state)).containsOnlyKeys(0, 1, 2, 3, 5, 16);
        assertThat(cluster.state.isEqualForNodes(before)).isFalse();
    }

    @Test
    void aRestartedProcessBelievesInNoUsersOnlyOnceItIsRegistered() {
        assertThat(Cluster.running(3).state.usersKnownTo(Cluster.id(0), process(0, 3)))
                .isEqualTo(Users.NONE);
        assertThat(cluster.state.usersKnownTo(Cluster.id(0), process(0, 2))).isEqualTo(Users.NONE);
        assertThat(cluster.state.usersKnownTo(Cluster.id(0), process(0, 3))).isNull();
        cluster.apply(put(user(cluster, "shop", 1)));
        assertThat(cluster.state.usersKnownTo(Cluster.id(0), process(0, 3))).isEqualTo(cluster.state.users());
    }

    @Test
    void onlyTheLastFourFormerPasswordsCountAndNoClockRevivesThoseEndedAtOnce() {
        for (int password = 0; password < 6; password++) {
            cluster.apply(new PutUser(user(cluster, "shop", password), 0, OptionalLong.of(1_000)));
        }
        assertThat(countingAt(999)).containsExactly(1, 2, 3, 4, 5);
        assertThat(countingAt(1_000)).containsExactly(5);
        cluster.apply(new PutUser(user(cluster, "shop", 5), 500, OptionalLong.of(0)));
        assertThat(countingAt(0)).containsExactly(5);
    }

    private IntStream countingAt(long nowMs) {
        Users users = cluster.state.users();
        return IntStream.range(0, 6)
                .filter(each -> users.logIn("shop", password(each).getBytes(UTF_8), nowMs) != null);
    }

    @Test
    void aCertificateNameBelongsToOneUserUntilThatOneGivesItUp() {
        cluster.apply(put(new User("a", Rights.on("a"), null, "spiffe://a")));
        Login login = Objects.requireNonNull(cluster.state.users().logIn(List.of("other", "spiffe://a")));
        PutUser second = put(new User("b", Rights.on("b"), null, "spiffe://a"));
        assertThat(cluster.refusal(second)).isEqualTo(RefusalCode.CERTIFICATE_NAME_TAKEN);
        cluster.apply(put(user(cluster, "a", 1)));
        assertThat(cluster.apply(second)).isEqualTo(new CommandResult.UserKept(3));
        assertThat(cluster.state.users().userOf(login, 0)).isNull();
    }

    @Test
    void aFullClusterTakesNoFurtherUserButStillRotates() {
        StateDraft full = new StateDraft(cluster.state);
        List<Account> accounts = IntStream.range(0, Users.MAX)
                .mapToObj(each -> new Account(user(cluster, "u" + each, each), 1, List.of()))
                .toList();
        full.users = new Users(full.charter.salt(), 1, accounts);
        cluster.state = full.toState();
        assertThat(cluster.refusal(put(user(cluster, "more", -1)))).isEqualTo(RefusalCode.TOO_MANY_USERS);
        assertThat(cluster.apply(put(user(cluster, "u0", -1)))).isEqualTo(new CommandResult.UserKept(2));
    }

    @Test
    void largeUsersReachTheLimitOfBytesFirst() {
        Right wide = new Right("b", "p".repeat(Right.MAX_PREFIX_BYTES), List.of(Access.READ));
        Rights rights = new Rights("b", Collections.nCopies(Rights.MAX, wide), AdminRole.NONE, 0);
        for (int each = 0; each < 62; each++) {
            assertThat(cluster.apply(put(new User("u" + each, rights, null, "c" + each))))
                    .isInstanceOf(CommandResult.UserKept.class);
        }
        assertThat(cluster.refusal(put(new User("more", rights, null, "c")))).isEqualTo(RefusalCode.TOO_MANY_USERS);
    }

    @Test
    void aRestartedProcessMayHaveMissedTheFeatureLevelOfUsersToo() {
        Cluster updated = Cluster.running(3);
        IntStream.range(0, 3).forEach(node -> update(updated, node));
        assertThat(updated.state.usersKnownTo(Cluster.id(0), process(0, 3))).isNull();
    }
}
