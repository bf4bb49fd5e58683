package dev.kvorum.benchmarks.clients;

import com.google.protobuf.UnsafeByteOperations;
import dev.kvorum.benchmarks.load.ReadLevel;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.MaintenanceGrpc;
import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.StatusRequest;
import io.etcd.jetcd.api.StatusResponse;
import io.grpc.ManagedChannel;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.StreamObserver;
import io.vertx.core.Completable;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import io.vertx.core.net.SocketAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Talks to etcd over gRPC. All requests go to the leader. A follower would forward them, which costs CPU time on the
 * one host that all members share.
 */
final class EtcdStore implements Store {

    private static final int STATUS_SECONDS = 10;

    private final Context loop;
    private final ManagedChannel channel;
    private final KVGrpc.KVStub stub;
    private final ReadLevel read;

    private EtcdStore(Context loop, ManagedChannel channel, ReadLevel read) {
        this.loop = loop;
        this.channel = channel;
        this.stub = KVGrpc.newStub(channel);
        this.read = read;
    }

    /** Connects to the leader among these etcd members. Blocks until it has found the leader. */
    static Store connect(Vertx vertx, List<SocketAddress> members, ReadLevel read) {
        for (SocketAddress member : members) {
            ManagedChannel channel = NettyChannelBuilder.forAddress(new InetSocketAddress(member.host(), member.port()))
                    .usePlaintext()
                    .directExecutor()
                    .disableRetry()
                    .build();
            if (isLeader(channel)) {
                return new EtcdStore(vertx.getOrCreateContext(), channel, read);
            }
            channel.shutdownNow();
        }
        throw new IllegalStateException("etcd has no leader; run again when the machine is less busy");
    }

    private static boolean isLeader(ManagedChannel channel) {
        StatusResponse status = MaintenanceGrpc.newBlockingStub(channel)
                .withDeadlineAfter(STATUS_SECONDS, TimeUnit.SECONDS)
                .status(StatusRequest.getDefaultInstance());
        return status.getLeader() == status.getHeader().getMemberId();
    }

    @Override
    public void get(byte[] key, Completable<Boolean> answer) {
        RangeRequest request = RangeRequest.newBuilder()
                .setKey(UnsafeByteOperations.unsafeWrap(key))
                .setSerializable(read == ReadLevel.ONE)
                .build();
        stub.range(
                request,
                onLoop((range, failure) -> answer.complete(failure == null && range.getKvsCount() > 0, failure)));
    }

    @Override
    public void put(byte[] key, byte[] value, Completable<Object> answer) {
        PutRequest request = PutRequest.newBuilder()
                .setKey(UnsafeByteOperations.unsafeWrap(key))
                .setValue(UnsafeByteOperations.unsafeWrap(value))
                .build();
        stub.put(request, onLoop(answer::complete));
    }

    @Override
    public void close() {
        channel.shutdownNow();
    }

    private <T> StreamObserver<T> onLoop(Completable<T> answer) {
        return new StreamObserver<>() {
            private @Nullable T reply;

            @Override
            public void onNext(T only) {
                reply = only;
            }

            @Override
            public void onError(Throwable failure) {
                loop.runOnContext(now -> answer.fail(failure));
            }

            @Override
            public void onCompleted() {
                loop.runOnContext(now -> answer.succeed(reply));
            }
        };
    }
}
