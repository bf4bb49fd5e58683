package dev.kvorum.benchmarks.clients;

import com.datastax.oss.driver.api.core.ConsistencyLevel;
import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.config.DefaultDriverOption;
import com.datastax.oss.driver.api.core.config.DriverConfigLoader;
import com.datastax.oss.driver.api.core.cql.AsyncResultSet;
import com.datastax.oss.driver.api.core.cql.BoundStatement;
import com.datastax.oss.driver.api.core.cql.PreparedStatement;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import dev.kvorum.benchmarks.load.ReadLevel;
import io.vertx.core.Completable;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.net.SocketAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;

/** Talks to Cassandra by prepared statements. The table has three replicas, and a write waits for a quorum of them. */
final class CassandraStore implements Store {

    private static final String KEYSPACE = "CREATE KEYSPACE IF NOT EXISTS bench"
            + " WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 3}";
    private static final String TABLE = "CREATE TABLE IF NOT EXISTS bench.kv (k blob PRIMARY KEY, v blob)";

    /** New nodes answer slowly while they compile their code, and that should not count as an error. */
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private static final int MAX_STREAMS = 32_767;

    private final Context loop;
    private final CqlSession session;
    private final PreparedStatement select;
    private final PreparedStatement insert;

    private CassandraStore(Context loop, CqlSession session, ReadLevel read) {
        this.loop = loop;
        this.session = session;
        this.select = session.prepare(SimpleStatement.newInstance("SELECT v FROM bench.kv WHERE k = ?")
                .setConsistencyLevel(read == ReadLevel.ONE ? ConsistencyLevel.ONE : ConsistencyLevel.QUORUM));
        this.insert = session.prepare(SimpleStatement.newInstance("INSERT INTO bench.kv (k, v) VALUES (?, ?)")
                .setConsistencyLevel(ConsistencyLevel.QUORUM));
    }

    /** Connects to Cassandra and creates the benchmark's table. Blocks until both are done. */
    static Store connect(Vertx vertx, List<SocketAddress> nodes, ReadLevel read) {
        CqlSession session = CqlSession.builder()
                .addContactPoints(nodes.stream()
                        .map(node -> new InetSocketAddress(node.host(), node.port()))
                        .toList())
                .withLocalDatacenter("datacenter1")
                .withConfigLoader(configuration())
                .build();
        session.execute(KEYSPACE);
        session.execute(TABLE);
        return new CassandraStore(vertx.getOrCreateContext(), session, read);
    }

    private static DriverConfigLoader configuration() {
        return DriverConfigLoader.programmaticBuilder()
                .withDuration(DefaultDriverOption.REQUEST_TIMEOUT, TIMEOUT)
                .withDuration(DefaultDriverOption.CONNECTION_INIT_QUERY_TIMEOUT, TIMEOUT)
                .withDuration(DefaultDriverOption.CONTROL_CONNECTION_TIMEOUT, TIMEOUT)
                .withDuration(DefaultDriverOption.CONTROL_CONNECTION_AGREEMENT_TIMEOUT, TIMEOUT)
                .withDuration(DefaultDriverOption.METADATA_SCHEMA_REQUEST_TIMEOUT, TIMEOUT)
                .withInt(DefaultDriverOption.CONNECTION_MAX_REQUESTS, MAX_STREAMS)
                .withInt(DefaultDriverOption.NETTY_IO_SIZE, 1)
                .build();
    }

    @Override
    public void get(byte[] key, Completable<Boolean> answer) {
        execute(select.bind(ByteBuffer.wrap(key)))
                .onComplete((rows, failure) -> answer.complete(failure == null && rows.remaining() > 0, failure));
    }

    @Override
    public void put(byte[] key, byte[] value, Completable<Object> answer) {
        execute(insert.bind(ByteBuffer.wrap(key), ByteBuffer.wrap(value))).onComplete(answer);
    }

    @Override
    public void close() {
        session.closeAsync();
    }

    private Future<AsyncResultSet> execute(BoundStatement statement) {
        return Future.fromCompletionStage(session.executeAsync(statement), loop);
    }
}
