package dev.kvorum.server.resp.command;

import dev.kvorum.server.config.DoorConfig;
import dev.kvorum.server.resp.connection.Arguments;
import dev.kvorum.server.resp.connection.RespConnection;
import dev.kvorum.server.resp.wire.Endpoint;
import dev.kvorum.server.resp.wire.Refusal;
import dev.kvorum.server.resp.wire.RespClient;
import java.util.List;

/**
 * Tells a client that was set up for Redis Cluster or Sentinel from one that probes which kind of server it has
 * reached. A probe takes any reply but an error for a yes, and its client then gives up databases and commands on
 * several slots. So what may be a probe is refused (decision 0020).
 */
final class ModeProbes {

    private static final String NO_CLUSTER = "ERR This instance has cluster support disabled";

    /** Their applications choose the mode. valkey-go, rueidis and StackExchange.Redis detect it. */
    private static final List<String> NEVER_PROBING =
            List.of("redis-py", "valkey-py", "redis-rs", "go-redis", "node-redis", "jedis", "Lettuce");

    /** How cluster clients name the connections on which they load the topology. */
    private static final List<String> TOPOLOGY_NAMES = List.of("ioredis-cluster(", "lettuce#ClusterTopologyRefresh");

    private ModeProbes() {}

    /** Kvorum's Java client and CLI never introduce themselves, and send {@code CLUSTER INFO} before {@code NODES}. */
    static boolean isOwnClient(String subcommand, RespClient client) {
        return !client.isIntroduced()
                && (subcommand.equals("info")
                        || (subcommand.equals("nodes") && client.routing().hasAskedForState()));
    }

    /** Refuses {@code CLUSTER} in a bucket that looks like a single server, unless a cluster client has sent it. */
    static void requireClusterClient(RespConnection connection, Arguments arguments) {
        DoorConfig config = connection.loop().config();
        if (config.answersAllClusterClients()) {
            return;
        }
        // A cluster client selects no database, and one that switched to cluster mode would no longer see its keys.
        if (!config.answersClusterClients() || connection.choices().selection().database() > 0) {
            throw new Refusal(NO_CLUSTER);
        }
        RespClient client = connection.client();
        // Applications probe with these two through any library.
        boolean isUsualProbe = List.of("info", "nodes").contains(arguments.word(1));
        if (client.routing().hasSentAsking()
                || startsWithAny(client.name(), TOPOLOGY_NAMES)
                || (!isUsualProbe && startsWithAny(client.library(), NEVER_PROBING))) {
            return;
        }
        if (startsWithAny(client.library(), List.of("ioredis", "iovalkey"))
                && arguments.text(1).equals("INFO")) {
            // The ready check of a cluster client looks like a probe. Only the former follows a redirect.
            Endpoint here = HostNames.endpoint(connection);
            throw new Refusal("ASK 0 " + here.host() + ':' + here.port() + ' ' + NO_CLUSTER);
        }
        throw new Refusal(NO_CLUSTER);
    }

    /**
     * Refuses {@code SENTINEL MASTERS}, with which RedisInsight and StackExchange.Redis probe, except for the libraries
     * that find their master in that list. A client without any name may be an older redis-py, but also a
     * StackExchange.Redis that has {@code CLIENT} turned off, so it needs the setting.
     */
    static void requireSentinelClient(RespClient client, DoorConfig config) {
        String library = client.library();
        boolean isUnnamed = library.isEmpty() && client.name().isEmpty();
        boolean isKnown = client.isOfPython() || library.startsWith("redis-rs");
        if (!isKnown && !(isUnnamed && config.servesSentinelClients())) {
            throw new Refusal("ERR unknown command 'SENTINEL MASTERS' for this client, which might take the server"
                    + " for a Sentinel; use SENTINEL MASTER name, or set sentinelMasters for redis-py before 5");
        }
    }

    /** Whether the library replaces the addresses that it was given with those from {@code CLUSTER SLOTS}. */
    static boolean forgetsStartupNodes(RespClient client) {
        return client.isOfPython();
    }

    private static boolean startsWithAny(String text, List<String> prefixes) {
        return prefixes.stream().anyMatch(text::startsWith);
    }
}
