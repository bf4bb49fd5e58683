package dev.kvorum.server.address;

import dev.kvorum.core.membership.packet.Contact;
import dev.kvorum.core.membership.packet.Seed;
import dev.kvorum.server.thread.Clock;
import dev.kvorum.server.thread.Workers;
import io.netty.util.NetUtil;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The addresses of all nodes that have a host name, this one included. It gives each {@link AddressChoice} the answers
 * of DNS, and stores what they confirm. May be used from any thread, and only {@link #load} blocks. Look-ups can hang,
 * so they have threads of their own, at most one for each node.
 */
public final class Addresses {

    private static final Logger LOG = LoggerFactory.getLogger(Addresses.class);
    private static final int SEARCH_MS = 2_000;
    private static final int REFRESH_MS = 10_000;
    private static final int REFRESH_MS_PER_NODE = 1_000;
    private static final int UNUSED_MS = 30_000;
    private static final int WARNING_PAUSE_MS = 60_000;

    /** DNS normally lags a few seconds behind a pod that restarts. */
    private static final int DNS_LAG_MS = 10_000;

    /** Looks a name up, and may block. */
    interface Dns {
        InetAddress[] lookUp(String host) throws UnknownHostException;
    }

    /** An address to dial, to see whether the node is there. */
    public record Check(Seed node, String address) {}

    private static final class Entry {
        final AddressChoice choice;
        final CompletableFuture<Boolean> firstLookUp =
                new CompletableFuture<Boolean>().completeOnTimeout(false, SEARCH_MS, TimeUnit.MILLISECONDS);
        final Contact contact;

        /** Null if only {@link #resolveByDns} has asked. Then nothing is checked. */
        @Nullable
        Seed node;

        long usedMs;
        long lookedUpMs;
        long dnsWorkedMs;
        boolean isLookingUp;
        boolean hasFailed;

        Entry(Contact contact, @Nullable String stored, long nowMs) {
            this.contact = contact;
            this.choice = new AddressChoice(stored);
            this.dnsWorkedMs = nowMs;
        }

        @Nullable
        String dnsProblem() {
            if (hasFailed) {
                return "does not resolve";
            }
            if (choice.contradictsDns()) {
                return "does not resolve to " + choice.confirmed() + ", where that node answers";
            }
            return isLookingUp ? "gets no answer" : null;
        }
    }

    private final Dns dns;
    private final Executor threads;
    private final LongSupplier clock;
    private final Map<Contact, Entry> entries = new HashMap<>();
    private Set<Contact> ring = Set.of();
    private Map<String, String> stored = Map.of();
    private @Nullable AddressFile file;
    private long nextWriteMs = Long.MIN_VALUE;
    private long nextWarningMs = Long.MIN_VALUE;
    private List<Entry> failing = List.of();

    public Addresses() {
        this(
                InetAddress::getAllByName,
                Executors.newCachedThreadPool(
                        Thread.ofPlatform().name("addresses-", 0).daemon().factory()),
                Clock::nowMs);
    }

    Addresses(Dns dns, Executor threads, LongSupplier clock) {
        this.dns = dns;
        this.threads = threads;
        this.clock = clock;
    }

    /** The one spelling of an IP address that this package uses; null for any other text. */
    public static @Nullable String literal(String text) {
        try {
            boolean isAddress = NetUtil.isValidIpV4Address(text) || NetUtil.isValidIpV6Address(text);
            return isAddress ? InetAddress.ofLiteral(text).getHostAddress() : null;
        } catch (IllegalArgumentException unknownScope) {
            return null;
        }
    }

    /** Reads what an earlier process has stored. Must precede the first use. */
    public void load(Path dataDir) {
        var opened = new AddressFile(dataDir);
        Map<String, String> found = opened.read();
        synchronized (this) {
            file = opened;
            stored = found;
        }
    }

    /** Keeps track of these nodes. Any other is forgotten when nobody asks for it. */
    public synchronized void follow(List<Seed> nodes) {
        ring = nodes.stream().map(Seed::contact).collect(Collectors.toSet());
        nodes.stream().filter(Addresses::hasName).forEach(this::entry);
    }

    /** The best of {@link #resolveAll}. The future fails if there is none. */
    public Future<String> resolve(Seed node) {
        return first(node.contact(), resolveAll(node));
    }

    /** The last answer of DNS. A process that has to prove that it holds a name must have no say in its address. */
    public Future<String> resolveByDns(Contact contact) {
        String address = literal(contact.host());
        return address != null
                ? Future.succeededFuture(address)
                : first(contact, await(entry(contact), AddressChoice::resolved));
    }

    /**
     * The node's addresses, the best first. It waits only if none is known, for the first look-up of the name, and at
     * most 2 s. Completes on the calling event loop.
     */
    public Future<List<String>> resolveAll(Seed node) {
        String address = literal(node.contact().host());
        if (address != null) {
            return Future.succeededFuture(List.of(address));
        }
        return await(entry(node), AddressChoice::addresses);
    }

    /** The address at which the node answers; null if it does not, or has no name. */
    public synchronized @Nullable String confirmed(Contact node) {
        Entry entry = entries.get(node);
        return entry == null || entry.choice.isLost() ? null : entry.choice.confirmed();
    }

    /** Notes where a node might be. Text that is no IP address is ignored. */
    public synchronized void suggest(Seed node, String address) {
        String valid = literal(address);
        if (valid != null && hasName(node)) {
            entry(node).choice.suggest(valid);
        }
    }

    /** Has the node's address checked, because the node did not answer. */
    public synchronized void doubt(Contact node) {
        Entry entry = entries.get(node);
        if (entry != null) {
            entry.choice.doubt();
        }
    }

    /** The nodes that answer at no known address. */
    public synchronized List<Seed> lost() {
        return entries.values().stream()
                .filter(entry -> entry.choice.isLost())
                .flatMap(entry -> Stream.ofNullable(entry.node))
                .toList();
    }

    /** For how many running nodes DNS fails. A pod that does not run has no record, which is no fault of DNS. */
    public synchronized long failingNames(String ownHost) {
        return failing.stream()
                .filter(entry -> !entry.choice.isLost() || entry.contact.host().equals(ownHost))
                .count();
    }

    /** Begins the work that is due. The caller makes the returned checks, and answers each by {@link #onChecked}. */
    public synchronized List<Check> tick() {
        long nowMs = clock.getAsLong();
        entries.values()
                .removeIf(entry ->
                        !ring.contains(entry.contact) && !entry.isLookingUp && nowMs - entry.usedMs > UNUSED_MS);
        int refreshMs = Math.max(REFRESH_MS, entries.size() * REFRESH_MS_PER_NODE);
        List<Check> checks = new ArrayList<>();
        for (Entry entry : entries.values()) {
            if (entry.dnsProblem() == null) {
                entry.dnsWorkedMs = nowMs;
            }
            if (!entry.isLookingUp && nowMs - entry.lookedUpMs >= (entry.choice.isFound() ? refreshMs : SEARCH_MS)) {
                beginLookUp(entry);
            }
            Seed node = entry.node;
            if (node != null) {
                entry.choice.beginChecks(nowMs).forEach(address -> checks.add(new Check(node, address)));
            }
        }
        warn(nowMs);
        store(nowMs);
        return checks;
    }

    public synchronized void onChecked(Check check, CheckResult result) {
        Entry entry = entries.get(check.node().contact());
        if (entry != null) {
            String former = entry.choice.confirmed();
            entry.choice.onChecked(clock.getAsLong(), check.address(), result);
            if (former != null && !former.equals(entry.choice.confirmed())) {
                LOG.info("{} has moved from {} to {}", check.node().contact().host(), former, check.address());
            }
        }
    }

    private static boolean hasName(Seed node) {
        return literal(node.contact().host()) == null;
    }

    private static Future<String> first(Contact contact, Future<List<String>> addresses) {
        return addresses.compose(all -> all.isEmpty()
                ? Future.failedFuture("no address of " + contact.host() + " is known")
                : Future.succeededFuture(all.getFirst()));
    }

    private Future<List<String>> await(Entry entry, Function<AddressChoice, List<String>> wanted) {
        Context caller = Vertx.currentContext();
        return caller == null
                        || entry.firstLookUp.isDone()
                        || !read(entry, wanted).isEmpty()
                ? Future.succeededFuture(read(entry, wanted))
                : Workers.resultOf(entry.firstLookUp, caller).map(ended -> read(entry, wanted));
    }

    private synchronized List<String> read(Entry entry, Function<AddressChoice, List<String>> wanted) {
        return wanted.apply(entry.choice);
    }

    private synchronized Entry entry(Seed node) {
        Entry entry = entry(node.contact());
        entry.node = node;
        return entry;
    }

    private synchronized Entry entry(Contact contact) {
        Entry entry = entries.get(contact);
        if (entry == null) {
            entry = new Entry(contact, stored.get(contact.toString()), clock.getAsLong());
            entries.put(contact, entry);
            beginLookUp(entry);
        }
        entry.usedMs = clock.getAsLong();
        return entry;
    }

    private void beginLookUp(Entry entry) {
        String host = entry.contact.host();
        entry.isLookingUp = true;
        threads.execute(() -> {
            onLookedUp(entry, lookUp(host));
            entry.firstLookUp.complete(true);
        });
    }

    private List<String> lookUp(String host) {
        try {
            return Stream.of(dns.lookUp(host)).map(InetAddress::getHostAddress).toList();
        } catch (UnknownHostException | RuntimeException failed) {
            LOG.debug("{} does not resolve: {}", host, failed.toString());
            return List.of();
        }
    }

    private synchronized void onLookedUp(Entry entry, List<String> found) {
        entry.isLookingUp = false;
        entry.lookedUpMs = clock.getAsLong();
        entry.hasFailed = found.isEmpty();
        if (!found.isEmpty()) {
            entry.choice.onResolved(found);
        }
    }

    private void warn(long nowMs) {
        failing = entries.values().stream()
                .filter(entry -> nowMs - entry.dnsWorkedMs > DNS_LAG_MS)
                .filter(entry -> ring.isEmpty() || ring.contains(entry.contact))
                .toList();
        if (!failing.isEmpty() && nowMs >= nextWarningMs) {
            nextWarningMs = nowMs + WARNING_PAUSE_MS;
            LOG.warn(
                    "DNS fails for {} of {} nodes, so their last known addresses stay in use: the name {} {}."
                            + " If that node is running, check the DNS server and the headless Service",
                    failing.size(),
                    entries.size(),
                    failing.getFirst().contact.host(),
                    failing.getFirst().dnsProblem());
        }
    }

    private void store(long nowMs) {
        AddressFile target = file;
        if (target == null || ring.isEmpty() || nowMs < nextWriteMs) {
            return;
        }
        Map<String, String> confirmed = new TreeMap<>();
        entries.forEach((contact, entry) -> {
            String address = entry.choice.confirmed();
            if (address != null) {
                confirmed.put(contact.toString(), address);
            }
        });
        if (!confirmed.equals(stored)) {
            nextWriteMs = Long.MAX_VALUE;
            threads.execute(() -> onWritten(confirmed, target.write(confirmed)));
        }
    }

    private synchronized void onWritten(Map<String, String> confirmed, boolean hasSucceeded) {
        stored = hasSucceeded ? confirmed : stored;
        nextWriteMs = clock.getAsLong() + (hasSucceeded ? 0 : WARNING_PAUSE_MS);
    }
}
