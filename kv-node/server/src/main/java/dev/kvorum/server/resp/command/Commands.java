package dev.kvorum.server.resp.command;

import dev.kvorum.core.redis.KeyPlaces;
import dev.kvorum.core.redis.Sizes;
import dev.kvorum.core.redis.Spec;
import dev.kvorum.core.redis.table.Specs;
import dev.kvorum.core.request.KeyLimit;
import dev.kvorum.core.resp.CommandError;
import dev.kvorum.core.ring.BucketTraits;
import dev.kvorum.server.door.CurrentRing;
import dev.kvorum.server.door.NodeView;
import dev.kvorum.server.resp.connection.Admission;
import dev.kvorum.server.resp.connection.Arguments;
import dev.kvorum.server.resp.connection.Command;
import dev.kvorum.server.resp.connection.Command.Handler;
import dev.kvorum.server.resp.connection.CommandTable;
import dev.kvorum.server.resp.connection.Interpreter;
import dev.kvorum.server.resp.connection.Need;
import dev.kvorum.server.resp.connection.Needs;
import dev.kvorum.server.resp.connection.RespConnection;
import dev.kvorum.server.resp.pubsub.ChannelCommands;
import dev.kvorum.server.resp.tools.Tools;
import dev.kvorum.server.resp.tools.clients.ClientCommands;
import dev.kvorum.server.resp.tools.monitor.Monitors;
import dev.kvorum.server.resp.tools.stats.ReportCommands;
import dev.kvorum.server.resp.tools.stats.SlowCommands;
import dev.kvorum.server.resp.wire.ErrorLines;
import dev.kvorum.server.resp.wire.LargeArguments;
import dev.kvorum.server.resp.wire.Refusal;
import dev.kvorum.server.resp.wire.RespParser;
import dev.kvorum.server.web.Refused;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The table of all commands. */
public final class Commands implements Interpreter {

    private static final List<String> ANYTIME = List.of("loading", "stale", "fast");
    private static final List<String> READ = List.of("readonly", "fast");
    private static final List<String> WALK = List.of("readonly");
    private static final List<String> WRITE = List.of("write", "denyoom");
    private static final int SHOWN_NAME_CHARACTERS = 128;

    /** Commands without keys turn their arguments into strings and patterns, which the node's budget does not count. */
    private static final int MAX_KEYLESS_BYTES = 131_072;

    private final NodeView node;
    private final Monitors monitors;
    private final Redirects redirects;
    private final CommandTable table;

    public Commands(Tools tools) {
        this.node = tools.node;
        this.monitors = tools.monitors;

        HostNames hosts = new HostNames(node.addresses());
        this.redirects = new Redirects(node, hosts);
        KeyCommands keys = new KeyCommands(node);
        ChannelCommands channels = new ChannelCommands(node, keys::bucketOfChannels);
        ConnectionCommands connection = new ConnectionCommands();
        ServerCommands server = new ServerCommands(node, this::table);
        KeyspaceCommands keyspace = new KeyspaceCommands(node, keys);
        List<Command> all = new ArrayList<>(ofConnection(connection, new AclCommands(this::table)));
        all.addAll(ofTools(tools));
        all.addAll(ofServer(
                server,
                new Settings(node, channels, tools.statistics, tools.tracking, tools.config),
                new ClusterCommands(node, hosts, keyspace)));
        all.add(ofSentinel(new SentinelCommands(keys)));
        all.addAll(ofKeyspace(keys, keyspace));
        Map<String, Handler> handlers =
                new HashMap<>(Map.of("ping", connection::ping, "echo", connection::echo, "time", server::time));
        handlers.put("dbsize", keys.listing("DBSIZE", keyspace::dbsize));
        handlers.put("scan", keys.listing("SCAN", keyspace::scan));
        handlers.put("keys", keys.listing("KEYS", keyspace::keys));
        handlers.put("randomkey", keys.listing("RANDOMKEY", keyspace::randomKey));
        handlers.put("wait", WaitCall.handler(node, keys));
        handlers.put("waitaof", WaitCall.handler(node, keys));
        handlers.put("publish", channels::publish);
        BucketCommands buckets = new BucketCommands(keys);
        handlers.put("select", buckets::select);
        Handler usage = keys.handler(Objects.requireNonNull(Specs.named("MEMORY")));
        handlers.put("memory", (client, arguments) -> tools.reports.memory(client, arguments, usage));
        all.addAll(channels.commands());
        ScriptCommands scripts = new ScriptCommands(keys, node.scripts(), tools.scripts);
        ScriptCommands.NAMES.forEach(name -> handlers.put(name, scripts::run));
        Specs.all().forEach(spec -> all.add(derived(spec, handlers, keys)));
        all.addAll(ofBuckets(buckets, new VersionCommands(keys)));
        all.add(ofSnapshots(new SnapshotCommands(keys, tools.snapshots)));
        all.addAll(ofTransactions(new Transactions(keys)));
        this.table = new CommandTable(all);
    }

    private static List<Command> ofConnection(ConnectionCommands connection, AclCommands acl) {
        return List.of(
                open("hello", -1, "Chooses the protocol version, and may authenticate.", connection::hello),
                open("auth", -2, "Authenticates the connection.", connection::auth),
                keyless("acl", -2, AclCommands.ACL, "Describes the user of the connection.", acl::acl),
                open("quit", -1, "Closes the connection.", connection::quit),
                open("reset", 1, "Resets the connection, including its authentication.", connection::reset),
                of("readonly", 1, "Changes nothing: every node answers every key.", connection::accept),
                of("readwrite", 1, "Changes nothing: every node answers every key.", connection::accept));
    }

    private static List<Command> ofTools(Tools tools) {
        ReportCommands reports = tools.reports;
        return List.of(
                keyless(
                        "client",
                        -2,
                        ClientCommands.CLIENT,
                        "Names, lists and closes the user's connections.",
                        tools.clients::client),
                of("info", -1, "Shows statistics of the node or the cluster.", reports::info),
                of("lastsave", 1, "Tells when the last backup began.", reports::lastSave),
                keyless("latency", -2, ReportCommands.LATENCY, "Shows how long commands take.", reports::latency),
                keyless(
                        "monitor",
                        1,
                        Needs.of(Need.LIST),
                        "Streams the commands that the user may read.",
                        tools.monitors::monitor),
                keyless(
                        "slowlog",
                        -2,
                        SlowCommands.SLOWLOG,
                        "Shows the user's slow commands.",
                        tools.slowCommands::slowlog));
    }

    private static List<Command> ofTransactions(Transactions transactions) {
        return List.of(
                of("multi", 1, "Begins to queue the commands of a transaction.", transactions::multi),
                of("exec", 1, "Runs the queued commands at once.", transactions::exec),
                of("discard", 1, "Drops the queued commands.", transactions::discard),
                read("watch", -2, KeyPlaces.ALL, "Lets EXEC fail if one of the keys changes.", transactions::watch),
                of("unwatch", 1, "Forgets the watched keys.", transactions::unwatch));
    }

    private static List<Command> ofBuckets(BucketCommands buckets, VersionCommands versions) {
        return List.of(
                of("kv.bucket", -2, "Chooses the bucket of the connection, or of one command.", buckets::bucket),
                of("kv.level", -1, "Chooses the levels and the timeout of the connection.", buckets::level),
                of("kv.once", -3, "Runs a write once, however often it is sent with this id.", Prefixes.REPEATED),
                of("kv.explain", -2, "Runs a command and tells how.", Prefixes.REPEATED),
                read("kv.get", -2, KeyPlaces.ONE, "Reads all values of a key, and their version.", versions::get),
                write("kv.put", -3, KeyPlaces.ONE, "Writes a value, with a context or a condition.", versions::put),
                write("kv.del", -2, KeyPlaces.ONE, "Deletes a key, with a context or a condition.", versions::del));
    }

    private static List<Command> ofServer(ServerCommands server, Settings settings, ClusterCommands cluster) {
        return List.of(
                keyless(
                        "command",
                        -1,
                        ServerCommands.COMMAND,
                        "Describes the commands of this server.",
                        server::command),
                keyless("module", -2, ServerCommands.MODULE, "Answers that no modules are loaded.", server::module),
                of("role", 1, "Answers master, as every node takes writes.", server::role),
                keyless("config", -2, Settings.CONFIG, "Shows the settings that clients ask for.", settings::config),
                keyless(
                        "cluster",
                        -2,
                        ClusterCommands.CLUSTER,
                        "Shows which node serves which slots.",
                        cluster::cluster),
                of("asking", 1, "Marks the connection as that of a cluster client.", cluster::asking));
    }

    private static Command ofSnapshots(SnapshotCommands snapshots) {
        String summary = "Reads a bucket as it was at one moment, for an export.";
        return keyless(SnapshotCommands.NAME, -2, SnapshotCommands.NEEDS, summary, snapshots::run);
    }

    private static Command ofSentinel(SentinelCommands sentinel) {
        String summary = "Tells Sentinel clients the address of this server.";
        return keyless("sentinel", -2, SentinelCommands.SENTINEL, summary, sentinel::sentinel);
    }

    private static List<Command> ofKeyspace(KeyCommands keys, KeyspaceCommands keyspace) {
        return List.of(
                clear(
                        "flushdb",
                        "Deletes the keys of the database or bucket.",
                        keys.listing("FLUSHDB", keyspace::flush)),
                clear(
                        "flushall",
                        "Deletes the keys of all databases of the bucket, and of no other.",
                        keys.listing("FLUSHALL", keyspace::flush)));
    }

    private static Command derived(Spec spec, Map<String, Handler> handlers, KeyCommands keys) {
        String name = spec.name().toLowerCase(Locale.ROOT);
        boolean isKeyless = spec.places().equals(KeyPlaces.NONE);
        boolean isFree = isKeyless && (spec.group() == Spec.Group.CONNECTION || spec.group() == Spec.Group.SERVER);
        boolean isWalk = isKeyless && spec.group() == Spec.Group.GENERIC;
        Need need = switch (spec.use()) {
            case READ -> isFree ? Need.LOGIN : isKeyless ? Need.LIST : Need.READ;
            case WRITE -> Need.WRITE;
            case BOTH -> Need.READ_AND_WRITE;
        };
        List<String> flags = new ArrayList<>(isFree ? ANYTIME : isWalk ? WALK : spec.onlyReads() ? READ : WRITE);
        if (spec.blocking() != null) {
            flags.add("blocking");
        }
        if (spec.places().movable() != null) {
            flags.add("movablekeys");
        }
        String group = spec.group().name().toLowerCase(Locale.ROOT).replace('_', '-');
        Handler handler = handlers.getOrDefault(name, keys.handler(spec));
        Needs needs = name.equals("function") ? ScriptCommands.FUNCTION : Needs.of(need);
        return new Command(name, spec.arity(), flags, spec.places(), needs, group, spec.summary(), handler);
    }

    @Override
    public int argumentMostBytes() {
        CurrentRing founded = node.founded();
        return Stream.ofNullable(founded)
                .flatMap(ring -> ring.buckets().stream())
                .mapToInt(bucket -> Math.max(bucket.scripts() ? BucketTraits.MAX_PAIR_BYTES : 0, bucket.maxPairBytes()))
                .reduce(RespParser.MAX_ARGUMENT_BYTES, Math::max);
    }

    public Redirects redirects() {
        return redirects;
    }

    CommandTable table() {
        return table;
    }

    @Override
    public void run(RespConnection connection, Arguments arguments) {

        Command command = table.find(arguments);
        if (command != null && Prefixes.mayBeOne(command)) {
            Prefixes prefixes = new Prefixes();
            Arguments rest = prefixes.take(arguments);
            dispatch(table.find(rest), prefixes, connection, rest);
        } else {
            dispatch(command, null, connection, arguments);
        }
    }

    private void dispatch(
            @Nullable Command command, @Nullable Prefixes prefixes, RespConnection connection, Arguments arguments) {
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
            connection.timer().reject(fullName(command, arguments));
            Transactions.onRefused(command, connection.session());
            throw refusal instanceof Refused shared ? new Refusal(ErrorLines.of(shared.problem())) : refusal;
        } catch (CommandError error) {
            throw new Refusal(error.line());
        }
    }

    private static void checkForm(Command command, Arguments arguments) {
        if (!command.accepts(arguments.count())) {
            throw new Refusal("ERR wrong number of arguments for '" + command.name() + "' command");
        } else if (isKeylessAndLarge(command, arguments)) {
            throw new Refusal("ERR value_too_large a command without keys has at most " + MAX_KEYLESS_BYTES + " bytes");
        }
        arguments.requireLargeOnlyAsValues(command.name());
    }

    private void carryOut(Command command, RespConnection connection, Arguments arguments) {
        if (connection.listening().isConfined()) {
            ChannelCommands.requireAllowedWhileSubscribed(command.name());
        }
        Permissions.require(command.needs().given(arguments), command.keys(), connection, arguments);
        checkKeys(command, arguments);
        if (connection.session().isQueueing()) {
            begin(command, connection, arguments);
            Transactions.queue(command, connection, arguments);
        } else if (!command.hasKeys()
                || command.name().equals("watch")
                || !redirects.redirect(connection, command.keys(), arguments)) {
            begin(command, connection, arguments);
            command.handler().run(connection, arguments);
        }
    }

    private void begin(Command command, RespConnection connection, Arguments arguments) {
        connection.client().onCommand(command.name());
        connection
                .timer()
                .begin(fullName(command, arguments), connection.pipeline().turnNs());
        monitors.onCommand(connection, command, arguments);
    }

    /** With the subcommand, such as {@code client|list}, if there is a known one. */
    private static String fullName(Command command, Arguments arguments) {
        Map<String, Need> known = command.needs().subcommands();
        return !known.isEmpty() && arguments.count() > 1 && known.containsKey(arguments.word(1))
                ? command.name() + '|' + arguments.word(1)
                : command.name();
    }

    /** Refuses the whole command if older nodes cannot read one of its keys. The handlers check the upper limit. */
    private void checkKeys(Command command, Arguments arguments) {
        CurrentRing founded = node.founded();
        if (founded != null && founded.keyLimit() == KeyLimit.NARROW && command.hasKeys()) {
            for (int place : arguments.places(command.keys())) {
                Refusal.throwIfAny(Sizes.keyError(arguments.length(place), KeyLimit.NARROW));
            }
        }
    }

    private static void requirePrincipal(Command command, RespConnection connection, Arguments arguments) {
        boolean isOpen = command.needs().alone() == Need.NOTHING;
        if (!connection.admission().isAdmitted()
                && (!isOpen || connection.admission().visitor().lacksTls())) {
            throw new Refusal(connection.admission().refusal(command.name()));
        }
        connection.admission().refuseAnonymousJavaClient(arguments);
        if (isOpen && ConnectionCommands.isLogin(command, arguments)) {
            // If the login is malformed, the commands behind it must not run as the former principal.
            connection.admission().visitor().awaitPassword();
        }
    }

    private static boolean isKeylessAndLarge(Command command, Arguments arguments) {
        // A message is only passed on, and its bucket limits it. So are the fields that an export asks about.
        return !command.hasKeys()
                && !command.name().endsWith("publish")
                && !command.name().equals(SnapshotCommands.NAME)
                && Math.max(arguments.sizeBytes(), arguments.count()) > MAX_KEYLESS_BYTES;
    }

    @Override
    public String skipped(String name, String problem) {
        if (ScriptCommands.NAMES.contains(name.toLowerCase(Locale.ROOT)) && !problem.equals(LargeArguments.TOO_LARGE)) {
            return "ERR " + problem + "; with scripts: true, a script may have " + BucketTraits.MAX_PAIR_BYTES;
        }
        if (name.isEmpty() || table.find(name) != null) {
            return "ERR " + problem;
        }
        return unknown(name);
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
        return "ERR unknown command '" + shown + "'; "
                + (name.equalsIgnoreCase("swapdb")
                        ? "databases cannot be swapped, but MOVE moves single keys"
                        : "COMMAND LIST names those that are there");
    }

    private static Command of(String name, int arity, String summary, Handler handler) {
        return keyless(name, arity, Needs.of(Need.LOGIN), summary, handler);
    }

    private static Command open(String name, int arity, String summary, Handler handler) {
        return keyless(name, arity, Needs.of(Need.NOTHING), summary, handler);
    }

    private static Command keyless(String name, int arity, Needs needs, String summary, Handler handler) {
        return new Command(name, arity, ANYTIME, KeyPlaces.NONE, needs, "connection", summary, handler);
    }

    private static Command clear(String name, String summary, Handler handler) {
        return new Command(
                name, -1, List.of("write"), KeyPlaces.NONE, Needs.of(Need.CLEAR), "generic", summary, handler);
    }

    private static Command read(String name, int arity, KeyPlaces keys, String summary, Handler handler) {
        return new Command(name, arity, READ, keys, Needs.of(Need.READ), "string", summary, handler);
    }

    private static Command write(String name, int arity, KeyPlaces keys, String summary, Handler handler) {
        return new Command(name, arity, WRITE, keys, Needs.of(Need.WRITE), "string", summary, handler);
    }
}
