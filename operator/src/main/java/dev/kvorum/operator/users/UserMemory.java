package dev.kvorum.operator.users;

import dev.kvorum.crds.KVUser;
import dev.kvorum.operator.act.ServerWords;
import dev.kvorum.operator.act.UserApi;
import dev.kvorum.operator.node.UserDocument;
import dev.kvorum.operator.node.UserReport;
import dev.kvorum.operator.users.plan.Admission;
import dev.kvorum.operator.users.plan.Attempts;
import dev.kvorum.operator.users.plan.BindingSecret;
import dev.kvorum.operator.users.plan.Password;
import dev.kvorum.operator.users.plan.UserPlanner;
import dev.kvorum.operator.users.plan.UserSeen;
import dev.kvorum.operator.users.plan.UserStep;
import dev.kvorum.operator.users.plan.Verdict;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** What is kept of one KVUser between passes, to spare requests. Losing it does no harm. Used by one thread. */
final class UserMemory {

    private static final int PASSWORD_BYTES = 32;
    private static final SecureRandom RANDOM = new SecureRandom();

    private String spare = randomPassword();
    private Attempts attempts = Attempts.NONE;
    private Instant since = Instant.EPOCH;
    private @Nullable UserSeen seen;

    /** Forgets Secrets and refusals that are no longer fresh. */
    void age(Instant now) {
        if (Duration.between(since, now).abs().compareTo(UserSeen.FRESH) >= 0) {
            since = now;
            attempts = attempts.withoutRefusals();
            forgetSecrets();
        }
    }

    void forgetSecrets() {
        seen = null;
    }

    /** The KVUser with its Secrets, which are read again after any change of the KVUser. */
    UserSeen see(KVUser user, UserApi api) {
        if (seen == null || !seen.user().getMetadata().equals(user.getMetadata())) {
            String namespace = user.getMetadata().getNamespace();
            seen = new UserSeen(
                    user,
                    api.secret(namespace, BindingSecret.name(user)),
                    Optional.ofNullable(user.getSpec().password().secretName())
                            .map(name -> supplied(api, namespace, name)));
            if (seen.shown().equals(Optional.of(spare))) {
                spare = randomPassword();
            }
        }
        return new UserSeen(user, seen.secret(), seen.supplied());
    }

    UserStep next(Admission admission, UserSeen user) {
        return new UserPlanner(admission, user, attempts, spare).next();
    }

    void onAccepted(UserDocument document, UserReport answer) {
        attempts = attempts.withAccepted(document, answer);
    }

    void onRefused(UserDocument document, Verdict why) {
        attempts = attempts.withRefused(document, why);
    }

    /** The cluster may have stored the document, although its leader does not show that yet. */
    void onUnanswered() {
        attempts = Attempts.NONE;
    }

    private static Password supplied(UserApi api, String namespace, String name) {
        try {
            return api.secret(namespace, name)
                    .map(Password::in)
                    .orElseGet(() -> new Password.Invalid("does not exist"));
        } catch (KubernetesClientException e) {
            return new Password.Invalid("cannot be read: " + ServerWords.of(e));
        }
    }

    private static String randomPassword() {
        byte[] bytes = new byte[PASSWORD_BYTES];
        RANDOM.nextBytes(bytes);
        return HexFormat.of().formatHex(bytes);
    }
}
