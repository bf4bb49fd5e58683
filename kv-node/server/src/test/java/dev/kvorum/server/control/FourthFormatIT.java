package dev.kvorum.server.control;

import static dev.kvorum.core.access.Access.READ;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.access.Account;
import dev.kvorum.core.access.AdminRole;
import dev.kvorum.core.access.PasswordHash;
import dev.kvorum.core.access.Right;
import dev.kvorum.core.access.Rights;
import dev.kvorum.core.access.User;
import dev.kvorum.core.authority.state.AuthorityState;
import dev.kvorum.storage.NodeStorage;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that this build opens a volume in version 4 of the on-disk format. One of its users was in a rotation. */
class FourthFormatIT {

    @Test
    void volumeOpensWithItsUsersAndTheirPasswordsStillFit(@TempDir Path directory) throws IOException {
        try (NodeStorage storage = SampleVolumes.open("/fourth-format.zip", 4, "node-0", directory)) {
            assertUser(SampleVolumes.authority(storage, "node-0"));
        }
    }

    private static void assertUser(AuthorityState state) {
        Account account = Objects.requireNonNull(state.users().account("kept"));
        Rights rights = new Rights("shop", List.of(new Right("prices", "eu:", List.of(READ))), AdminRole.VIEW, 50);
        PasswordHash hash = PasswordHash.ofNew(state.charter().salt(), "the-long:password-of-kept");
        assertThat(account.user()).isEqualTo(new User("kept", rights, hash, "spiffe://kept", "me"));

        byte[] former = "the-long:password-of-former".getBytes(UTF_8);
        long endsMs = account.former().getFirst().endsMs();
        assertThat(state.users().logIn("kept", former, endsMs - 1)).isNotNull();
        assertThat(state.users().logIn("kept", former, endsMs)).isNull();
    }
}
