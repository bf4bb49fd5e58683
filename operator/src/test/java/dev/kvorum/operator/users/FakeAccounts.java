package dev.kvorum.operator.users;

import dev.kvorum.operator.node.NodeAdminException;
import dev.kvorum.operator.node.UserDocument;
import dev.kvorum.operator.node.UserReport;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** The users of a fake cluster. Each node has a copy, which follows the leader's when {@link #spread} is called. */
final class FakeAccounts {

    static final List<String> PODS = List.of("demo-a", "demo-b", "demo-c");

    final Map<String, Account> stored = new TreeMap<>();
    final Set<String> lagging = new TreeSet<>();

    private final Map<String, Map<String, Account>> copies = new TreeMap<>();
    private long revision;

    void spread() {
        PODS.stream().filter(pod -> !lagging.contains(pod)).forEach(pod -> copies.put(pod, Map.copyOf(stored)));
    }

    Collection<Account> on(String pod) {
        return (pod.equals(PODS.getFirst()) ? stored : copies.getOrDefault(pod, Map.of())).values();
    }

    long nodesAdmitting(String password, Instant now) {
        return PODS.stream()
                .filter(pod -> on(pod).stream().anyMatch(account -> account.admits(password, now)))
                .count();
    }

    /** Keeps a single former password, so that one rotation too many already ends the one shown. */
    UserReport put(String name, UserDocument user, Instant now) {
        if (stored.values().stream()
                .anyMatch(other -> !other.name().equals(name) && other.admits(user.password(), now))) {
            throw new NodeAdminException("that is the password of another", 409, "password_taken");
        }
        Instant end = now.plusMillis(user.overlapMs());
        Account before = stored.get(name);
        Former former = new Former("", Instant.MIN);
        if (before != null) {
            former = before.user().password().equals(user.password())
                    ? before.former().endingBy(end)
                    : new Former(before.user().password(), end);
            if (before.user().equals(user) && before.former().equals(former)) {
                return before.report();
            }
        }
        revision++;
        var account = new Account(name, user, former, revision);
        stored.put(name, account);
        return account.report();
    }

    record Former(String password, Instant end) {
        Former endingBy(Instant latest) {
            return end.isBefore(latest) ? this : new Former(password, latest);
        }
    }

    record Account(String name, UserDocument user, Former former, long revision) {
        boolean admits(String password, Instant now) {
            return user.password().equals(password)
                    || (former.password().equals(password) && now.isBefore(former.end()));
        }

        UserReport report() {
            return new UserReport(name, revision, user.owner(), user.rights(), user.certificateName());
        }
    }
}
