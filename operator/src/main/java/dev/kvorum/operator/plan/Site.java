package dev.kvorum.operator.plan;

import dev.kvorum.operator.desired.Blueprint;
import dev.kvorum.operator.desired.Users;
import dev.kvorum.operator.plan.keys.Lifetimes;
import org.jspecify.annotations.Nullable;

/**
 * What a plan needs to know about this installation of the operator.
 *
 * @param nodeImage container image of the nodes, for a spec that names none
 * @param nodeArchitecture the only CPU architecture of that image; null if its pods may run on any host
 * @param users whether the operator sets the Unix user id of the nodes' pods, or the platform does, as OpenShift does
 * @param site the operator's own namespace and the nodes' admin port, which network policies need
 */
public record Site(
        String nodeImage, @Nullable String nodeArchitecture, Users users, Blueprint.Site site, Lifetimes lifetimes) {

    public Site {
        if (nodeArchitecture != null && !nodeArchitecture.matches("amd64|arm64")) {
            throw new IllegalArgumentException(
                    "KVORUM_OPERATOR_NODE_ARCHITECTURE is '" + nodeArchitecture + "'; use amd64, arm64 or nothing");
        }
    }

    public Site(String nodeImage, Blueprint.Site site) {
        this(nodeImage, null, Users.OURS, site, Lifetimes.DEFAULT);
    }
}
