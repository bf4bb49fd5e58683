package dev.kvorum.operator.plan;

import dev.kvorum.operator.desired.Blueprint;
import dev.kvorum.operator.desired.Users;
import dev.kvorum.operator.plan.keys.Lifetimes;

/**
 * What a plan needs to know about this installation of the operator.
 *
 * @param nodeImage container image of the nodes, for a spec that names none
 * @param users whether the operator sets the Unix user id of the nodes' pods, or the platform does, as OpenShift does
 * @param site the operator's own namespace and the nodes' admin port, which network policies need
 */
public record Site(String nodeImage, Users users, Blueprint.Site site, Lifetimes lifetimes) {

    public Site(String nodeImage, Blueprint.Site site) {
        this(nodeImage, Users.OURS, site, Lifetimes.DEFAULT);
    }
}
