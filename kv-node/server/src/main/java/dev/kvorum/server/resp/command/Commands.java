package dev.kvorum.server.resp.command;

import dev.kvorum.server.door.NodeView;
import dev.kvorum.server.resp.connection.Admission;
import dev.kvorum.server.resp.connection.Arguments;
import dev.kvorum.server.resp.connection.Command;
import dev.kvorum.server.resp.connection.Command.Handler;
import dev.kvorum.server.resp.connection.Command.Keys;
import dev.kvorum.server.resp.connection.CommandTable;
import dev.kvorum.server.resp.connection.Interpreter;
import dev.kvorum.server.resp.connection.Need;
import dev.kvorum.server.resp.connection.Needs;
import dev.kvorum.server.resp.connection.RespConnection;
import dev.kvorum.server.resp.wire.ErrorLines;
import dev.kvorum.server.resp.wire.Refusal;
import dev.kvorum.server.web.Refused;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * The table of all commands, and a second one of commands that are known only so that they can be refused with a useful
 * message, such as scripts.
 */
public final class Commands implements Interpreter {

    private static final List<String> ANYTIME = List.of("loading", "stale", "fast");
    private static final List<String> READ = List.of("readonly", "fast");
    private static final List<String> WALK = List.of("readonly");
    private static final List<String> WRITE = List.of("write", "denyoom");
    private static final int SHOWN_NAME_CHARACTERS = 128;

    /** Commands without keys turn their arguments into strings and patterns, which the node's budget does not count. */
    private static final int KEYLESS_MOST_BYTES = 131_072;

    private final Redirects redirects;
    private final CommandTable table;
    private final CommandTable refused = new CommandTable(ofScripts(new Scripts()));

    public Commands(NodeView node, Vertx vertx) {
        HostNames hosts = new HostNames(vertx);
        this.redirects = new Redirects(node, hosts);
        KeyCommands keys = new KeyCommands(node);
        ExpiryCommands expiry = new ExpiryCommands(keys);
        KeyspaceCommands keyspace = new KeyspaceCommands(node, keys);
        List<Command> all = new ArrayList<>(ofConnection(new ConnectionCommands()));
        all.addAll(ofServer(new ServerCommands(node, vertx, this::table), new ClusterCommands(node, hosts, keyspace)));
        all.addAll(ofKeyspace(keyspace));
        all.addAll(reads(keys, expiry));
        all.addAll(writes(keys));
        all.addAll(changes(new CounterCommands(keys)));
        all.addAll(expiries(expiry));
        all.addAll(ofBuckets(new BucketCommands(keys), new VersionCommands(keys)));
        all.addAll(ofTransactions(new Transactions(keys)));
        this.table = new CommandTable(all);
    }

    private static List<Command> ofConnection(ConnectionCommands connection) {
        return List.of(
                open("hello", -1, "Chooses the protocol version, and may log in.", connection::hello),
                open("auth", -2, "Logs in.", connection::auth),
                keyless("acl", -2, ConnectionCommands.ACL, "Names the user of the connection.", connection::acl),
                of("ping", -1, "Answers PONG, or its argument.", connection::ping),
                of("echo", 2, "Answers its argument.", connection::echo),
                open("quit", -1, "Closes the connection.", connection::quit),
                open("reset", 1, "Logs out, and takes the connection back to its first state.", connection::reset),
                of("readonly", 1, "Changes nothing: every node answers every key.", connection::accept),
                of("readwrite", 1, "Changes nothing: every node answers every key.", connection::accept),
                keyless("client", -2, ConnectionCommands.CLIENT, "Shows and names connections.", connection::client));
    }

    private static List<Command> ofTransactions(Transactions transactions) {
        return List.of(
                of("multi", 1, "Begins to queue the commands of a transaction.", transactions::multi),
                of("exec", 1, "Runs the queued commands at once.", transactions::exec),
                of("discard", 1, "Drops the queued commands.", transactions::discard),
                read("watch", -2, Keys.ALL, "Lets EXEC fail if one of the keys changes.", transactions::watch),
                of("unwatch", 1, "Forgets the watched keys.", transactions::unwatch));
    }

    private static List<Command> ofBuckets(BucketCommands buckets, VersionCommands versions) {
        return List.of(
                of("select", 2, "Chooses a bucket by its database number.", buckets::select),
                of("kv.bucket", -2, "Chooses the bucket of the connection, or of one command.", buckets::bucket),
                of("kv.level", -1, "Chooses the levels and the timeout of the connection.", buckets::level),
                of("kv.once", -3, "Runs a write once, however often it is sent with this id.", Prefixes.REPEATED),
                of("kv.explain", -2, "Runs a command and tells how.", Prefixes.REPEATED),
                read("kv.get", -2, Keys.ONE, "Reads all values of a key, and their version.", versions::get),
                write("kv.put", -3, Keys.ONE, "Writes a value, with a context or a condition.", versions::put),
                write("kv.del", -2, Keys.ONE, "Deletes a key, with a context or a condition.", versions::del));
    }

    private static List<Command> ofScripts(Scripts scripts) {
        return Scripts.NAMES.stream()
                .map(name -> of(name, -1, "Is refused.", scripts::refuse))
                .toList();
    }

    private static List<Command> ofServer(ServerCommands server, ClusterCommands cluster) {
        return List.of(
                keyless(
                        "command",
                        -1,
                        ServerCommands.COMMAND,
                        "Describes the commands of this server.",
                        server::command),
                of("info", -1, "Shows figures of this node.", server::info),
                of("config", -2, "Shows the settings that Redis clients ask for.", server::config),
                of("time", 1, "Shows this node's clock.", server::time),
                keyless("cluster", -2, ClusterCommands.CLUSTER, "Shows who is home of which slots.", cluster::cluster));
    }

    private static List<Command> ofKeyspace(KeyspaceCommands keyspace) {
        return List.of(
                walk("dbsize", 1, "Counts the keys of the slots that this node shows as its own.", keyspace::dbsize),
                walk("scan", -2, "Walks over the keys of the whole cluster.", keyspace::scan),
                walk("keys", 2, "Lists the keys of the bucket that match a pattern.", keyspace::keys),
                walk("randomkey", 1, "Names some key of the bucket.", keyspace::randomKey),
                clear("flushdb", "Deletes the keys of the bucket.", keyspace::flush),
                clear("flushall", "Deletes the keys of the bucket, and of no other.", keyspace::flush));
    }

    private static List<Command> reads(KeyCommands keys, ExpiryCommands expiry) {
        return List.of(
                read("get", 2, Keys.ONE, "Reads a value.", keys::get),
                read("mget", -2, Keys.ALL, "Reads several values.", keys::mget),
                read("exists", -2, Keys.ALL, "Counts keys that have a value.", keys::exists),
                read("strlen", 2, Keys.ONE, "Shows the length of a value.", keys::strlen),
                read("type", 2, Keys.ONE, "Shows the type of a value.", keys::type),
                read("ttl", 2, Keys.ONE, "Shows the seconds until a value expires.", expiry::ttl),
                read("pttl", 2, Keys.ONE, "Shows the milliseconds until a value expires.", expiry::pttl));
    }

    private static List<Command> writes(KeyCommands keys) {
        return List.of(
                write("set", -3, Keys.ONE, "Writes a value.", keys::set),
                write("setnx", 3, Keys.ONE, "Writes a value where there is none.", keys::setnx),
                write("setex", 4, Keys.ONE, "Writes a value that expires after seconds.", keys::setex),
                write("psetex", 4, Keys.ONE, "Writes a value that expires after milliseconds.", keys::psetex),
                revealing("getset", 3, "Writes a value and answers the one before.", keys::getset),
                revealing("getdel", 2, "Deletes a value and answers it.", keys::getdel),
                write("mset", -3, Keys.PAIRS, "Writes several values.", keys::mset),
                write("del", -2, Keys.ALL, "Deletes keys.", keys::del),
                write("unlink", -2, Keys.ALL, "Deletes keys.", keys::del));
    }

    private static List<Command> changes(CounterCommands counters) {
        return List.of(
                revealing("append", 3, "Appends to a value.", counters::append),
                revealing("incr", 2, "Adds one to a number.", counters::incr),
                revealing("incrby", 3, "Adds to a number.", counters::incrby),
                revealing("decr", 2, "Takes one from a number.", counters::decr),
                revealing("decrby", 3, "Takes from a number.", counters::decrby));
    }

    private static List<Command> expiries(ExpiryCommands expiry) {
        return List.of(
                revealing("getex", -2, "Reads a value and sets its expiry.", expiry::getex),
                write("expire", -3, Keys.ONE, "Lets a value expire after seconds.", expiry::expire),
                write("pexpire", -3, Keys.ONE, "Lets a value expire after milliseconds.", expiry::pexpire),
                write("expireat", -3, Keys.ONE, "Lets a value expire at a second.", expiry::expireAt),
                write("pexpireat", -3, Keys.ONE, "Lets a value expire at a millisecond.", expiry::pexpireAt),
                write("persist", 2, Keys.ONE, "Lets a value never expire.", expiry::persist));
    }

    public Redirects redirects() {
        return redirects;
    }

    CommandTable table() {
        return table;
    }

    CommandTable refused() {
        return refused;
    }

    @Override
    public void run(RespConnection connection, Arguments arguments) {
        connection.session().onCommand();
        Command command = arguments.find(table);
        if (command != null && Prefixes.mayBeOne(command)) {
            Prefixes prefixes = new Prefixes();
            Arguments rest = prefixes.take(arguments);
            dispatch(rest.find(table), prefixes, connection, rest);
        } else {
            dispatch(command, null, connection, arguments);
        }
    }

    private void dispatch(
            @Nullable Command found, @Nullable Prefixes prefixes, RespConnection connection, Arguments arguments) {
        Command command = found == null ? arguments.find(refused) : found;
        if (command == null) {
            unknown(connection, arguments);
            return;
        }
        requirePrincipal(command, connection, arguments);
        try {
            checkForm(command, arguments);
            if (prefixes != null) {
                prefixes.apply(command, connection, arguments);
            }
            carryOut(command, connection, arguments);
        } catch (Refusal | Refused refusal) {
            Transactions.onRefused(command, connection.session());
            throw refusal instanceof Refused shared ? new Refusal(ErrorLines.of(shared.problem())) : refusal;
        }
    }

    private void checkForm(Command command, Arguments arguments) {
        if (!command.accepts(arguments.count())) {
            throw new Refusal("ERR wrong number of arguments for '" + command.name() + "' command");
        } else if (isKeylessAndLarge(command, arguments)) {
            throw new Refusal(
                    "ERR value_too_large a command without keys has at most " + KEYLESS_MOST_BYTES + " bytes");
        }
    }

    private void carryOut(Command command, RespConnection connection, Arguments arguments) {
        Permissions.require(command.needs().given(arguments), command.keys(), connection, arguments);
        if (connection.session().isQueueing()) {
            Transactions.queue(command, connection, arguments);
        } else if (command.keys().first() == 0
                || command.name().equals("watch")
                || !redirects.redirect(connection, arguments)) {
            connection.client().onCommand(command.name());
            command.handler().run(connection, arguments);
        }
    }

    private static void requirePrincipal(Command command, RespConnection connection, Arguments arguments) {
        boolean isOpen = command.needs().alone() == Need.NOTHING;
        if (!connection.admission().isAdmitted()
                && (!isOpen || connection.visitor().lacksTls())) {
            throw new Refusal(connection.admission().refusal(command.name()));
        }
        if (isOpen && ConnectionCommands.isLogin(command, arguments)) {
            // If the login is malformed, the commands behind it must not run as the former principal.
            connection.visitor().awaitPassword();
        }
    }

    private boolean isKeylessAndLarge(Command command, Arguments arguments) {
        return command.keys().first() == 0
                && arguments.sizeBytes() > KEYLESS_MOST_BYTES
                && !refused.all().contains(command);
    }

    @Override
    public String skipped(String name, String problem) {
        if (name.isEmpty() || table.find(name) != null) {
            return "ERR " + problem;
        }
        return Scripts.NAMES.contains(name.toLowerCase(Locale.ROOT)) ? Scripts.refusal(name) : unknown(name);
    }

    private static void unknown(RespConnection connection, Arguments arguments) {
        String name = arguments.text(0);
        if (name.equals("POST") || name.equalsIgnoreCase("host:")) {
            // A web page can make a browser send an HTTP request to this port. The connection ends here, because the
            // body of the request could contain commands.
            connection.refuseAndEnd("ERR Protocol error: this port speaks RESP, not HTTP");
            return;
        }
        Admission admission = connection.admission();
        throw new Refusal(admission.isAdmitted() ? unknown(name) : admission.refusal("unknown command"));
    }

    private static String unknown(String name) {
        String shown = name.substring(0, Math.min(name.length(), SHOWN_NAME_CHARACTERS));
        return "ERR unknown command '" + shown + "'; COMMAND LIST names those that are there";
    }

    private static Command of(String name, int arity, String summary, Handler handler) {
        return keyless(name, arity, Needs.of(Need.LOGIN), summary, handler);
    }

    private static Command open(String name, int arity, String summary, Handler handler) {
        return keyless(name, arity, Needs.of(Need.NOTHING), summary, handler);
    }

    private static Command keyless(String name, int arity, Needs needs, String summary, Handler handler) {
        return new Command(name, arity, ANYTIME, Keys.NONE, needs, "connection", summary, handler);
    }

    private static Command walk(String name, int arity, String summary, Handler handler) {
        return new Command(name, arity, WALK, Keys.NONE, Needs.of(Need.LIST), "generic", summary, handler);
    }

    private static Command clear(String name, String summary, Handler handler) {
        return new Command(name, -1, List.of("write"), Keys.NONE, Needs.of(Need.CLEAR), "generic", summary, handler);
    }

    private static Command read(String name, int arity, Keys keys, String summary, Handler handler) {
        return new Command(name, arity, READ, keys, Needs.of(Need.READ), "string", summary, handler);
    }

    private static Command write(String name, int arity, Keys keys, String summary, Handler handler) {
        return new Command(name, arity, WRITE, keys, Needs.of(Need.WRITE), "string", summary, handler);
    }

    private static Command revealing(String name, int arity, String summary, Handler handler) {
        return new Command(name, arity, WRITE, Keys.ONE, Needs.of(Need.READ_AND_WRITE), "string", summary, handler);
    }
}
