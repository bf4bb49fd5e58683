package dev.kvorum.operator.users.plan;

import dev.kvorum.operator.node.UserDocument;
import dev.kvorum.operator.node.UserReport;
import java.util.HashMap;
import java.util.Map;

/**
 * What this process has sent to the cluster for one KVUser. Nodes show no passwords, so only this tells that a user is
 * up to date. If it is lost, the user is sent once more, which changes nothing.
 *
 * @param accepted the last document that the cluster has stored, with its answer; at most one entry
 * @param refused the documents that the cluster has recently refused
 */
public record Attempts(Map<UserDocument, UserReport> accepted, Map<UserDocument, Verdict> refused) {

    public static final Attempts NONE = new Attempts(Map.of(), Map.of());

    public Attempts withAccepted(UserDocument document, UserReport answer) {
        return new Attempts(Map.of(document, answer), refused);
    }

    public Attempts withRefused(UserDocument document, Verdict why) {
        var more = new HashMap<>(refused);
        more.put(document, why);
        return new Attempts(accepted, more);
    }

    public Attempts withoutRefusals() {
        return new Attempts(accepted, Map.of());
    }
}
