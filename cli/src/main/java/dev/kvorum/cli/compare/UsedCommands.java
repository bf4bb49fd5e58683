package dev.kvorum.cli.compare;

import dev.kvorum.cli.destination.Bucket;
import dev.kvorum.cli.resp.Reply;
import dev.kvorum.cli.resp.Session;
import dev.kvorum.cli.source.RedisSource;
import dev.kvorum.cli.transfer.Tally;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;

/** Compares the commands that a Redis has run since its start, and how its clients connect, with a bucket. */
final class UsedCommands {

    private static final Pattern CALLS = Pattern.compile("(?m)^cmdstat_([^:\\s]+):calls=([1-9]\\d{0,17})");

    /** What replicas, monitoring and administrators send, and this command itself. */
    static final Pattern OPERATIONS = Pattern.compile("(acl|asking|bgrewriteaof|bgsave|cluster|command"
            + "|commandlog|config|debug|failover|lastsave|latency|lolwut|memory|module|monitor|psync|replconf"
            + "|replicaof|save|shutdown|slaveof|slowlog|sync|function\\|stats"
            + "|client\\|(kill|pause|unpause|no-evict|no-touch|capa))(\\|.*)?");

    private static final String TRACKING = "client|tracking";
    private static final Pattern SCRIPTS = Pattern.compile("eval.*|fcall.*");
    private static final Pattern LISTING = Pattern.compile("keys|scan|dbsize|randomkey");
    private static final Pattern GROUPS = Pattern.compile("xgroup.*|xreadgroup|xack|xpending|xclaim|xautoclaim");
    private static final Pattern JOINING = Pattern.compile("exec|eval.*|fcall.*|rename.*|copy|msetnx|smove|b?lmove"
            + "|b?rpoplpush|bitop|pfmerge|[sz](union|inter|diff).*|zrangestore|geosearchstore");

    private final RedisSource redis;
    private final Bucket bucket;
    private final Tally tally;
    private final Map<String, Long> calls = new TreeMap<>();
    private final Set<String> known = new TreeSet<>();

    UsedCommands(RedisSource redis, Bucket bucket, Tally tally) {
        this.redis = redis;
        this.bucket = bucket;
        this.tally = tally;
        for (Session master : redis.masters()) {
            CALLS.matcher(master.ask("INFO", "commandstats").text())
                    .results()
                    .forEach(line -> calls.merge(line.group(1), Long.valueOf(line.group(2)), Long::sum));
        }
        Session session = bucket.session(0);
        session.ask("COMMAND").items().forEach(row -> known.add(row.item(0).text()));
        session.attempt("COMMAND", "LIST").items().stream().map(Reply::text).forEach(known::add);
    }

    void check() {
        if (calls.isEmpty()) {
            tally.problem("Redis shows no statistics of commands, so compare those of the application yourself");
        }
        List<String> ofOperations = new ArrayList<>();
        calls.forEach((command, count) -> {
            if (command.equals(TRACKING) || isKnown(command)) {
                return;
            }
            String missing = shown(command) + " was called " + (count == 1 ? "once" : count + " times")
                    + ", and the cluster does not have it";
            if (OPERATIONS.matcher(command).matches()) {
                ofOperations.add(shown(command));
            } else {
                tally.problem(missing);
            }
        });
        if (!ofOperations.isEmpty()) {
            tally.note("the cluster does not have these commands, which usually come from tools and replicas: "
                    + String.join(", ", ofOperations));
        }
        if (!used(SCRIPTS).isEmpty() && !bucket.allowsScripts()) {
            tally.problem("the bucket allows no scripts (" + used(SCRIPTS) + "); set scripts: true");
        }
        if (!used(JOINING).isEmpty() && !bucket.joinsAllKeys()) {
            String message = "the bucket refuses " + used(JOINING) + " on keys "
                    + (bucket.joinsKeysOfSlot() ? "with different hash tags" : "that differ") + "; use a Redis bucket";
            tally.note(message + " or crossSlot if the application sends such");
        }
        if (!bucket.hasOneSlot()) {
            checkSpreadBucket();
        }
        UsedClients clients = new UsedClients(redis, bucket, tally);
        clients.checkClusterMode();
        clients.checkTracking(calls.containsKey(TRACKING));
    }

    private void checkSpreadBucket() {
        boolean hasPrograms = !used(SCRIPTS).isEmpty() || calls.containsKey("exec");
        if (!used(LISTING).isEmpty() && hasPrograms && !bucket.listsInTransactions()) {
            tally.note("the bucket refuses " + used(LISTING) + " inside scripts and transactions; if the application"
                    + " lists keys there, use a Redis bucket or crossSlot, on nodes of release 0.4.0");
        }
        if (calls.containsKey("move") && bucket.databases() == 1) {
            tally.problem("MOVE was called, and works only between the databases of a Redis bucket");
        }
    }

    /** A command that lists no subcommands decides about them when it runs. */
    private boolean isKnown(String command) {
        String parent = command.replaceFirst("\\|.*", "");
        if (GROUPS.matcher(command).matches() && !bucket.hasGroups()) {
            return false;
        }
        return known.contains(command)
                || (known.contains(parent) && known.stream().noneMatch(name -> name.startsWith(parent + "|")));
    }

    private String used(Pattern commands) {
        return String.join(
                ", ",
                calls.keySet().stream()
                        .filter(commands.asMatchPredicate())
                        .map(UsedCommands::shown)
                        .toList());
    }

    private static String shown(String command) {
        return command.replace('|', ' ').toUpperCase(Locale.ROOT);
    }
}
