package dev.kvorum.operator.users.plan;

import dev.kvorum.operator.node.BootstrapDocument.Bucket;
import dev.kvorum.operator.node.UserDocument;
import io.fabric8.kubernetes.api.model.Secret;
import java.time.Duration;

/** The next thing to do for one KVUser. */
public sealed interface UserStep {

    /** Creates the user's own Redis bucket. */
    record Declare(Bucket bucket) implements UserStep {}

    /** Stores the user in the cluster. */
    record Put(UserDocument document) implements UserStep {}

    /** Deletes the user from the cluster. */
    record Delete() implements UserStep {}

    /** Creates the binding. Refused if somebody has taken its name meanwhile. */
    record CreateBinding(Secret secret) implements UserStep {
        @Override
        public String toString() {
            return "create the binding";
        }
    }

    /** Changes the binding. Refused if it has changed since it was read. */
    record PatchBinding(Secret patch) implements UserStep {
        @Override
        public String toString() {
            return "patch the binding";
        }
    }

    /** Nothing more can be done in this pass. The status says {@code verdict}; {@code lookAgain} is the next pass. */
    record Report(Verdict verdict, Duration lookAgain) implements UserStep {
        public Report(Verdict verdict) {
            this(verdict, verdict.lookAgain());
        }
    }
}
