package dev.kvorum.core.access;

import dev.kvorum.core.wire.WireReader;
import dev.kvorum.core.wire.WireWriter;
import java.util.List;

/**
 * A user with what the cluster remembers of its changes.
 *
 * @param revision grows with each change, also across a deletion
 * @param former the passwords that were replaced, oldest first
 */
public record Account(User user, long revision, List<FormerPassword> former) {

    /** A further rotation ends the oldest former password at once. */
    public static final int MAX_FORMER = 4;

    /** A replaced password, which counts until the cluster's clock shows {@code endsMs}. */
    public record FormerPassword(PasswordHash hash, long endsMs) {}

    public Account {
        former = List.copyOf(former);
    }

    static Account read(WireReader in) {
        return new Account(
                User.read(in),
                in.getVar(),
                in.getList(1, each -> new FormerPassword(PasswordHash.read(each), each.getLong())));
    }

    void write(WireWriter out) {
        user.write(out);
        out.putVar(revision).putVar(former.size());
        for (FormerPassword password : former) {
            password.hash().write(out);
            out.putLong(password.endsMs());
        }
    }

    /** From when on this password is refused, by the cluster's clock. */
    long endMs(PasswordHash hash) {
        for (FormerPassword password : former) {
            if (password.hash().equals(hash)) {
                return password.endsMs();
            }
        }
        return hash.equals(user.password()) ? Long.MAX_VALUE : Long.MIN_VALUE;
    }
}
