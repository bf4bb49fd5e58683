package dev.kvorum.server.access;

/** Whether the requests of a connection may be served, given the credentials that it has shown. */
public enum Verdict {
    /** The principal is a user, or is anonymous where that is allowed. */
    ADMITTED,
    /** A password was shown, but the cluster has no users. The connection stays what it was. */
    NO_USERS,
    /** The connection has no credentials that count, and may not be anonymous. */
    LOGIN_NEEDED,
    /** The password is nobody's, or not that of the named user. */
    WRONG,
    /** Credentials were shown, but this node does not know the users yet. */
    STARTING
}
