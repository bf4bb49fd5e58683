package dev.kvorum.operator.users.plan;

import dev.kvorum.crds.KVUser;
import io.fabric8.kubernetes.api.model.Secret;
import java.time.Duration;
import java.util.Optional;

/**
 * One KVUser and its Secrets.
 *
 * @param secret the Secret that has the name of the binding, whoever made it
 * @param supplied empty if the password is to be generated
 */
public record UserSeen(KVUser user, Optional<Secret> secret, Optional<Password> supplied) {

    /** How long Secrets are kept, and the pause between passes at rest. So a change is seen within a minute. */
    public static final Duration FRESH = Duration.ofSeconds(25);

    /** The Secret, if it belongs to this KVUser. */
    public Optional<Secret> binding() {
        return secret.filter(live -> BindingSecret.belongsTo(user, live));
    }

    /** The password that applications find in the binding. */
    public Optional<String> shown() {
        return binding().flatMap(live -> Password.in(live).valid());
    }

    /** Whether the KVUser's annotation has a text that the binding has not answered. */
    boolean asksRotation() {
        Optional<String> asked = BindingSecret.rotation(user);
        return asked.isPresent() && !asked.equals(binding().flatMap(BindingSecret::rotation));
    }

    /** What is wrong with one of the two Secrets. */
    public Optional<Verdict> problem() {
        if (secret.isPresent() && binding().isEmpty()) {
            return Optional.of(UserReason.NAME_TAKEN.because("the Secret " + BindingSecret.name(user)
                    + " does not belong to this KVUser; delete it, or use another name"));
        }
        return supplied.orElse(null) instanceof Password.Invalid(String why)
                ? Optional.of(UserReason.PASSWORD_INVALID.because(
                        "the Secret " + user.getSpec().password().secretName() + " " + why))
                : Optional.empty();
    }

    @Override
    public String toString() {
        return "KVUser " + user.getMetadata().getName();
    }
}
