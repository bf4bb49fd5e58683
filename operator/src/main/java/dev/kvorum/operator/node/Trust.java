package dev.kvorum.operator.node;

import java.security.cert.X509Certificate;
import java.util.List;

/**
 * How the operator tells the nodes of one cluster from whoever else may answer at their addresses.
 *
 * @param pinned the certificates of the cluster's peer keys; a node must show one of them
 * @param allowsPlain whether a node that speaks no TLS is called in plain, token included
 */
public record Trust(List<X509Certificate> pinned, boolean allowsPlain) {

    /** For a cluster that has no keys yet. */
    public static final Trust PLAIN = new Trust(List.of(), true);

    public Trust {
        pinned = List.copyOf(pinned);
    }
}
