package dev.kvorum.charts;

import com.fasterxml.jackson.databind.JsonNode;
import dev.kvorum.local.api.ApiCall;
import java.util.Comparator;
import java.util.SortedSet;
import java.util.TreeSet;

/** One RBAC permission: a verb on a resource or subresource of an API group. */
record Grant(String group, String resource, String verb) implements Comparable<Grant> {

    private static final Comparator<Grant> ORDER =
            Comparator.comparing(Grant::group).thenComparing(Grant::resource).thenComparing(Grant::verb);

    static Grant of(ApiCall call) {
        return new Grant(call.group(), call.resource(), call.verb());
    }

    /** All permissions that the rules of a Role or ClusterRole grant. */
    static SortedSet<Grant> of(JsonNode role) {
        var grants = new TreeSet<Grant>();
        for (JsonNode rule : role.path("rules")) {
            for (JsonNode group : rule.path("apiGroups")) {
                for (JsonNode resource : rule.path("resources")) {
                    rule.path("verbs")
                            .forEach(verb -> grants.add(new Grant(group.asText(), resource.asText(), verb.asText())));
                }
            }
        }
        return grants;
    }

    /**
     * Whether this log line or status message says that this permission is missing. It may quote the API server's
     * refusal, or report a watch that failed with 403.
     */
    boolean isComplaint(String line) {
        return line.contains("cannot %s resource \"%s\"".formatted(verb, resource))
                || (verb.equals("watch") && line.contains("Received 403") && line.contains("/" + resource + "?"));
    }

    @Override
    public int compareTo(Grant other) {
        return ORDER.compare(this, other);
    }

    @Override
    public String toString() {
        return verb + " " + resource + (group.isEmpty() ? "" : "." + group);
    }
}
