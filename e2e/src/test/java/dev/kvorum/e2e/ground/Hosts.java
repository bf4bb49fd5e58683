package dev.kvorum.e2e.ground;

import dev.kvorum.testkit.Shell;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedDeque;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Assumptions;

/** Changes the hosts of a real cluster. Closing undoes the changes, the last one first; wiped disks stay empty. */
public final class Hosts implements AutoCloseable {

    private static final Duration LIMIT = Duration.ofMinutes(2);

    private final Machines machines;
    private final Deque<Runnable> undoing = new ConcurrentLinkedDeque<>();
    private final List<String> away = new ArrayList<>();

    Hosts(Machines machines) {
        this.machines = machines;
        // An interrupted run would leave mounts and faults behind.
        Runtime.getRuntime().addShutdownHook(new Thread(this::undo, "hosts-back"));
    }

    public List<String> inZone(String zone) {
        return machines.inZone(zone);
    }

    /** Skips the running test unless the zone has a second host. */
    public void assumeSpareIn(String zone) {
        Assumptions.assumeTrue(inZone(zone).size() > 1, zone + " has no second host");
    }

    public void cordon(String host) {
        undoing.push(() -> kubectl("uncordon", host));
        kubectl("cordon", host);
    }

    public void cutOff(String zone) {
        away.addAll(inZone(zone));
        undoing.push(() -> machines.tell("heal"));
        machines.tell("partition", zone);
    }

    /** Drops the DNS queries of the host's pods, so that their look-ups hang. */
    public void dropDns(String host) {
        for (String protocol : List.of("udp", "tcp")) {
            String rule = " INPUT -p " + protocol + " --dport 53 -j DROP";
            machines.runInNetwork(host, ("iptables -w -I" + rule).split(" ", -1));
            undoing.push(() -> machines.runInNetwork(host, ("iptables -w -D" + rule).split(" ", -1)));
        }
    }

    /** Suspends the control plane. Its API server then accepts connections, and never answers. */
    public void freezeControlPlane() {
        away.addAll(List.of(kubectl("get", "nodes", "-o", "jsonpath={.items[*].metadata.name}")
                .strip()
                .split(" ", -1)));
        undoing.push(() -> machines.tell("thaw", "control"));
        machines.tell("freeze", "control");
    }

    /** Cuts the host's power. */
    public void switchOff(String host) {
        machines.tell("kill-node", host);
        away.add(host);
        undoing.push(() -> machines.tell("start-node", host));
    }

    /** Deletes the Node of a host that is off, as a cloud does when a machine is gone. */
    public void forget(String host) {
        kubectl("delete", "node", host);
    }

    /** Deletes the files of a local PersistentVolume. */
    public void wipe(String volume) {
        String path = kubectl("get", "pv", volume, "-o", "jsonpath={.spec.local.path}");
        if (!path.endsWith("/" + volume)) {
            throw new AssertionError("'" + path + "' is not the directory of " + volume + ": nothing is deleted");
        }
        Shell.run("find", path, "-mindepth", "1", "-delete").mustSucceed();
    }

    /** Mounts a file system in memory on a new directory of the host. */
    public void mount(String host, String path, long sizeBytes) {
        machines.run(host, "mkdir", path);
        undoing.push(() -> machines.run(host, "rmdir", path));
        machines.run(host, "mount", "-t", "tmpfs", "-o", "mode=777,size=" + sizeBytes, "kvorum-e2e", path);
        undoing.push(() -> machines.run(host, "umount", "--lazy", path));
    }

    public void resize(String host, String path, long sizeBytes) {
        machines.run(host, "mount", "-o", "remount,size=" + sizeBytes, path);
    }

    /** Adds a file to a mount that leaves only so much of it free. */
    public void occupy(String host, String path, long freeBytes) {
        String script = "fallocate -l $(($(stat -f -c '%a * %S' \"$1\") - $2)) \"$(mktemp -p \"$1\")\"";
        machines.run(host, "sh", "-c", script, "occupy", path, Long.toString(freeBytes));
    }

    private String kubectl(String... arguments) {
        return machines.kubectl().run(arguments).outOrFail();
    }

    private synchronized void undo() {
        List<Runnable> steps = List.copyOf(undoing);
        undoing.clear();
        Assertions.assertAll(steps.stream().map(step -> step::run));
    }

    @Override
    public void close() {
        undo();
        for (String host : away) {
            Awaitility.await(host + " is back")
                    .atMost(LIMIT)
                    .pollInterval(Duration.ofSeconds(1))
                    .until(() -> machines.kubectl()
                                    .run("wait", "--for=condition=Ready", "node/" + host)
                                    .code()
                            == 0);
        }
    }
}
