package dev.kvorum.benchmarks;

import dev.kvorum.benchmarks.dataset.Filling;
import dev.kvorum.benchmarks.load.Client;
import dev.kvorum.benchmarks.load.Recorder;
import dev.kvorum.benchmarks.load.Sender;
import dev.kvorum.benchmarks.load.Workload;
import dev.kvorum.benchmarks.servers.KvorumCluster;
import dev.kvorum.benchmarks.servers.Servers;
import io.vertx.core.Future;
import io.vertx.core.net.SocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Function;

/** Separate clusters of one shape, which get the same load at the same time, and are measured together. */
final class EqualClusters implements Servers {

    private record Each(List<Client> clients) implements Client {

        @Override
        public Future<Void> fill(Workload workload) {
            return Future.all(clients.stream().map(one -> one.fill(workload)).toList())
                    .mapEmpty();
        }

        @Override
        public Future<List<Sender>> open(Workload workload, Recorder recorder, SplittableRandom random) {
            List<Future<List<Sender>>> opening = clients.stream()
                    .map(one -> one.open(workload, recorder, random.split()))
                    .toList();
            return Future.all(opening)
                    .map(_ -> opening.stream()
                            .flatMap(opened -> opened.result().stream())
                            .toList());
        }
    }

    private final List<KvorumCluster> clusters = new ArrayList<>();

    void add(KvorumCluster.Shape shape) {
        clusters.add(KvorumCluster.startMixed(shape, clusters.size()));
    }

    /** A client that sends the whole workload to each cluster. */
    Client client(Function<Servers, Client> ofOne) {
        return new Each(clusters.stream().map(ofOne).toList());
    }

    void awaitRest() {
        clusters.forEach(Filling::awaitRest);
    }

    @Override
    public List<SocketAddress> addresses() {
        return clusters.stream().flatMap(one -> one.addresses().stream()).toList();
    }

    @Override
    public List<Long> pids() {
        return clusters.stream().flatMap(one -> one.pids().stream()).toList();
    }

    @Override
    public void close() {
        clusters.forEach(KvorumCluster::close);
    }
}
