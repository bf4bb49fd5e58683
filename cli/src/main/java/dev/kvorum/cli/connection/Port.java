package dev.kvorum.cli.connection;

/** The ports of a node that the command uses. */
public enum Port {
    HTTP(8080),
    /** The RESP door at which the cluster looks like one node. */
    RESP(6380),
    ADMIN(9600);

    final int number;

    Port(int number) {
        this.number = number;
    }
}
