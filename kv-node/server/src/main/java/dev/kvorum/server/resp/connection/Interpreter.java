package dev.kvorum.server.resp.connection;

/** Gives meaning to the commands that a connection has parsed. Called on the connection's event loop; never blocks. */
public interface Interpreter {

    /** Carries out the command that the client has sent, or refuses it. */
    void run(RespConnection connection, Arguments arguments);

    /**
     * The error line for a command that the parser has skipped because it exceeds a limit. If the command does not
     * exist at all, the line says that instead.
     *
     * @param name empty if the name itself was not read
     */
    String skipped(String name, String problem);

    /** The longest argument for which some bucket has a use. */
    int argumentMostBytes();
}
