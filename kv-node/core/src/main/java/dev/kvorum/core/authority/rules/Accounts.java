package dev.kvorum.core.authority.rules;

import dev.kvorum.core.access.Account;
import dev.kvorum.core.access.Account.FormerPassword;
import dev.kvorum.core.access.Login;
import dev.kvorum.core.access.PasswordHash;
import dev.kvorum.core.access.User;
import dev.kvorum.core.access.Users;
import dev.kvorum.core.authority.command.Command.PutUser;
import dev.kvorum.core.authority.command.CommandResult;
import dev.kvorum.core.authority.command.CommandResult.Refused;
import dev.kvorum.core.authority.command.RefusalCode;
import dev.kvorum.core.authority.state.StateDraft;
import dev.kvorum.core.ring.Feature;
import dev.kvorum.core.wire.WireWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The rules for adding, changing and deleting users. */
final class Accounts {

    private Accounts() {}

    static CommandResult put(StateDraft draft, PutUser put) {
        if (draft.featureLevel < Feature.SECURITY.level()) {
            return new Refused(
                    RefusalCode.BUILD_TOO_OLD,
                    "users need feature level " + Feature.SECURITY.level() + "; update all nodes");
        }
        Account before = draft.users.account(put.user().name());
        List<FormerPassword> former = before == null ? List.of() : formerAfter(before, put);
        if (before != null && before.user().equals(put.user()) && former.equals(counting(before.former(), put))) {
            return new CommandResult.UserKept(before.revision());
        }
        Refused taken = taken(draft.users, put);
        return taken != null ? taken : keep(draft, new Account(put.user(), draft.users.revision() + 1, former));
    }

    static CommandResult delete(StateDraft draft, String name) {
        if (draft.users.account(name) != null) {
            draft.users = new Users(draft.charter.salt(), draft.users.revision() + 1, others(draft.users, name));
        }
        return draft.done();
    }

    /**
     * Keeps a node with a forgotten version of a user from passing for one with the newest. Revision 0 stays, because
     * it says that the cluster has never had a user.
     */
    static void skipRevisions(StateDraft draft) {
        if (draft.users.revision() > 0) {
            draft.users = new Users(draft.charter.salt(), Rules.block(draft.users.revision()), draft.users.accounts());
        }
    }

    /** An end only ever comes nearer, so that repeating a command does not keep an old password alive. */
    private static List<FormerPassword> formerAfter(Account before, PutUser put) {
        PasswordHash replaced = before.user().password();
        boolean isSame = Objects.equals(replaced, put.user().password());
        List<FormerPassword> former = new ArrayList<>(before.former());
        if (!isSame && replaced != null) {
            former.add(new FormerPassword(replaced, Long.MAX_VALUE));
        }
        if (!isSame || put.overlapMs().isPresent()) {
            long endsMs = put.askedAtMs() + put.overlapMs().orElse(0);
            former.replaceAll(each -> new FormerPassword(each.hash(), Math.min(each.endsMs(), endsMs)));
        }
        former.removeIf(each -> each.hash().equals(put.user().password()));
        List<FormerPassword> left = counting(former, put);
        return left.subList(Math.max(0, left.size() - Account.MAX_FORMER), left.size());
    }

    private static List<FormerPassword> counting(List<FormerPassword> former, PutUser put) {
        return former.stream().filter(each -> each.endsMs() > put.askedAtMs()).toList();
    }

    private static @Nullable Refused taken(Users users, PutUser put) {
        User user = put.user();
        if (user.password() != null && isOfAnother(users.logIn(user.password(), put.askedAtMs()), user)) {
            return new Refused(RefusalCode.PASSWORD_TAKEN, "another user has this password; choose a new one");
        }
        if (user.certificateName() != null && isOfAnother(users.logIn(List.of(user.certificateName())), user)) {
            return new Refused(
                    RefusalCode.CERTIFICATE_NAME_TAKEN, "another user has this certificateName; use another name");
        }
        return null;
    }

    private static boolean isOfAnother(@Nullable Login login, User user) {
        return login != null && !login.name().equals(user.name());
    }

    private static CommandResult keep(StateDraft draft, Account account) {
        List<Account> accounts = others(draft.users, account.user().name());
        accounts.add(account);
        // Former passwords are not counted, so that a cluster at its limit can still rotate.
        WireWriter declared = new WireWriter();
        accounts.forEach(each -> each.user().write(declared));
        if (accounts.size() > Users.MAX || declared.size() > Users.MAX_BYTES) {
            return new Refused(
                    RefusalCode.TOO_MANY_USERS,
                    "a cluster has at most " + Users.MAX + " users, which take at most " + Users.MAX_BYTES
                            + " bytes with their permissions; delete some");
        }
        draft.users = new Users(draft.charter.salt(), account.revision(), accounts);
        return new CommandResult.UserKept(account.revision());
    }

    private static List<Account> others(Users users, String name) {
        List<Account> others = new ArrayList<>(users.accounts());
        others.removeIf(account -> account.user().name().equals(name));
        return others;
    }
}
