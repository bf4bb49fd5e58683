package dev.kvorum.core.access;

import dev.kvorum.core.wire.WireReader;
import dev.kvorum.core.wire.WireWriter;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** All users of a cluster. Immutable, and safe for any thread. Times are those of the cluster's clock. */
public final class Users {

    public static final int MAX = 1_024;

    /** The most that all {@link User}s take in binary form. Every node rewrites them at each change. */
    public static final int MAX_BYTES = 1 << 20;

    /** The users of a cluster that never had one. */
    public static final Users NONE = new Users("", 0, List.of());

    private final String salt;
    private final long revision;
    private final TreeMap<String, Account> byName = new TreeMap<>();
    private final Map<PasswordHash, Account> byPassword = new HashMap<>();
    private final Map<String, Account> byCertificate = new HashMap<>();

    /** Users whose passwords were hashed with {@code salt}. No account ever had a revision above {@code revision}. */
    public Users(String salt, long revision, Collection<Account> accounts) {
        this.salt = salt;
        this.revision = revision;
        accounts.forEach(account -> byName.put(account.user().name(), account));
        byName.values().forEach(this::index);
    }

    private void index(Account account) {
        User user = account.user();
        if (user.password() != null) {
            index(user.password(), account);
        }
        account.former().forEach(former -> index(former.hash(), account));
        if (user.certificateName() != null) {
            byCertificate.put(user.certificateName(), account);
        }
    }

    /** A password that has ended for one user may have been given to another since. */
    private void index(PasswordHash hash, Account account) {
        byPassword.merge(hash, account, (one, other) -> one.endMs(hash) >= other.endMs(hash) ? one : other);
    }

    public static Users read(WireReader in) {
        return new Users(in.getText(), in.getVar(), in.getList(1, Account::read));
    }

    public byte[] encode() {
        WireWriter out = new WireWriter().putText(salt).putVar(revision).putVar(byName.size());
        byName.values().forEach(account -> account.write(out));
        return out.toBytes();
    }

    public boolean isEmpty() {
        return byName.isEmpty();
    }

    public long revision() {
        return revision;
    }

    /** All accounts, in the order of their names. */
    public List<Account> accounts() {
        return List.copyOf(byName.values());
    }

    public @Nullable Account account(String name) {
        return byName.get(name);
    }

    /**
     * Checks a password; null if it is wrong. The name is looked at last, so the time taken does not tell whether a
     * user exists.
     *
     * @param name null, empty or {@link User#ANY_NAME} for whichever user has the password
     */
    public @Nullable Login logIn(@Nullable String name, byte[] password, long nowMs) {
        Login login = logIn(PasswordHash.of(salt, password), nowMs);
        boolean isAny = name == null || name.isEmpty() || name.equals(User.ANY_NAME);
        return login != null && (isAny || login.name().equals(name)) ? login : null;
    }

    /** Finds the user for whom this password counts now; null if there is none. */
    public @Nullable Login logIn(PasswordHash hash, long nowMs) {
        Account account = byPassword.get(hash);
        return account != null && nowMs < account.endMs(hash)
                ? new Login.ByPassword(account.user().name(), hash)
                : null;
    }

    /** Finds the user of the first name in a verified certificate that has one; null if none has. */
    public @Nullable Login logIn(List<String> certificateNames) {
        for (String name : certificateNames) {
            Account account = byCertificate.get(name);
            if (account != null) {
                return new Login.ByCertificate(account.user().name(), name);
            }
        }
        return null;
    }

    /** The user with its present rights; null if it was deleted, or if what it logged in with no longer counts. */
    public @Nullable User userOf(Login login, long nowMs) {
        Account account = byName.get(login.name());
        if (account == null) {
            return null;
        }
        boolean counts = switch (login) {
            case Login.ByPassword proof -> nowMs < account.endMs(proof.hash());
            case Login.ByCertificate proof ->
                proof.certificateName().equals(account.user().certificateName());
        };
        return counts ? account.user() : null;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Users that
                && revision == that.revision
                && salt.equals(that.salt)
                && byName.equals(that.byName);
    }

    @Override
    public int hashCode() {
        return Long.hashCode(revision);
    }

    @Override
    public String toString() {
        return byName.size() + " users at revision " + revision;
    }
}
