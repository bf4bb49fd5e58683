package dev.kvorum.core.authority.rules;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.access.Login;
import dev.kvorum.core.access.User;
import dev.kvorum.core.access.Users;
import dev.kvorum.core.authority.command.Command;
import dev.kvorum.core.authority.command.Command.DeleteUser;
import dev.kvorum.core.authority.command.Command.PutUser;
import dev.kvorum.core.authority.command.CommandId;
import dev.kvorum.core.authority.command.CommandResult;
import dev.kvorum.core.authority.command.RefusalCode;
import dev.kvorum.core.authority.command.Submission;
import dev.kvorum.core.authority.state.AuthorityState;
import dev.kvorum.core.authority.state.StateForm;
import dev.kvorum.core.authority.state.StoredState;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Holds random logs of users' commands against a table of passwords. Each command and state passes its binary form. */
class AccountsPropertyTest {

    private static final int PASSWORDS = 5;

    private record Holder(String name, long endsMs) {}

    private final Cluster cluster = AccountsTest.raised();
    private final Map<Integer, Holder> holders = new TreeMap<>();
    private StoredState disk = new StoredState(cluster.index(), 1, StateForm.sections(cluster.state));
    private long nowMs;
    private long revision;

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void aPasswordFindsExactlyTheUserForWhomItCounts(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        for (int step = 0; step < 250; step++) {
            String name = "u" + random.nextInt(3);
            if (random.nextInt(5) == 0) {
                apply(new DeleteUser(name));
                holders.values().removeIf(holder -> holder.name().equals(name));
            } else {
                put(name, random.nextInt(PASSWORDS), 10L * random.nextInt(5));
            }
            nowMs += random.nextInt(1, 8);
            holders.values().removeIf(holder -> holder.endsMs() <= nowMs);
            IntStream.range(0, PASSWORDS).forEach(this::assertHolder);
        }
    }

    private void put(String name, int password, long overlapMs) {
        User user = AccountsTest.user(cluster, name, password);
        Users before = cluster.state.users();
        CommandResult answer = apply(new PutUser(user, nowMs, OptionalLong.of(overlapMs)));
        Holder holder = holders.get(password);
        if (holder != null && !holder.name().equals(name)) {
            assertThat(((CommandResult.Refused) answer).code()).isEqualTo(RefusalCode.PASSWORD_TAKEN);
            assertThat(cluster.state.users()).isEqualTo(before);
            return;
        }
        holders.replaceAll((_, each) ->
                each.name().equals(name) ? new Holder(name, Math.min(each.endsMs(), nowMs + overlapMs)) : each);
        holders.put(password, new Holder(name, Long.MAX_VALUE));
        Users after = cluster.state.users();
        if (!after.equals(before)) {
            assertThat(((CommandResult.UserKept) answer).revision()).isGreaterThan(revision);
            revision = after.revision();
        }
        assertThat(apply(new PutUser(user, nowMs + 1, OptionalLong.of(overlapMs))))
                .isEqualTo(answer);
        assertThat(cluster.state.users()).as("after the same command again").isEqualTo(after);
    }

    private CommandResult apply(Command command) {
        AuthorityState before = cluster.state;
        var sent = new Submission(new CommandId(8, cluster.index()), cluster.index(), 0, command);
        CommandResult answer = cluster.apply(Submission.decode(sent.encode()));
        var snapshot = new StateForm.Snapshot(cluster.index(), 1, cluster.state);
        disk = disk.with(StateForm.batch(disk, before, snapshot));
        var read = cluster.index() % 2 == 0 ? disk.read() : StateForm.decode(StateForm.encode(snapshot));
        assertThat(read).isEqualTo(snapshot);
        cluster.state = read.state();
        return answer;
    }

    private void assertHolder(int password) {
        Login login = cluster.state
                .users()
                .logIn(null, AccountsTest.password(password).getBytes(UTF_8), nowMs);
        assertThat(Optional.ofNullable(login).map(Login::name))
                .as("password %d at %d ms", password, nowMs)
                .isEqualTo(Optional.ofNullable(holders.get(password)).map(Holder::name));
    }
}
