package dev.kvorum.benchmarks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.kvorum.benchmarks.load.Operation;
import dev.kvorum.benchmarks.load.Workload;
import dev.kvorum.benchmarks.servers.KvorumCluster.Shape;
import dev.kvorum.benchmarks.servers.Zones;
import dev.kvorum.core.ring.Traffic.Kind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

class MainTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            --target mongo                              | --target takes kvorum, redis, redis-fsync, etcd, cassandra
            --target etcd --server 127.0.0.1:1          | --server takes RESP servers
            --target etcd --client                      | --client takes no other --target
            --target etcd --overload 2                  | --overload uses plain RESP
            --target redis --library jedis              | --library needs --target kvorum
            --target redis --read one                   | --read one needs a cluster
            --target redis --nodes 6                    | --nodes, --loops and --jar take neither
            --server 127.0.0.1:1 --jar a.jar            | --nodes, --loops and --jar take neither
            --server 127.0.0.1:1 --read one             | --read one needs a cluster
            --cassandra-java java                       | --cassandra-java needs --target cassandra
            --library lettuce                           | --library takes vertx-redis, jedis, jedis-pipeline
            --library jedis --client                    | give one of them
            --library jedis-pipeline --rate 100         | --rate cannot be kept with Jedis
            --client --overload 2                       | --overload uses plain RESP
            --read all                                  | --read takes quorum and one
            --nodes 2                                   | --nodes is 3 to 30
            --loops 0                                   | --loops is 1 to 64
            --value 10225                               | --value is 1 to 10224
            --ops zadd                                  | collections and scripts need --leader
            --ops script --leader --client              | collections and scripts use plain RESP
            --ops hget --target etcd                    | collections and scripts take neither etcd
            --elements 5                                | needs --ops on a collection
            --keys 0                                    | --keys and --seconds start at 1
            --target etcd --against old.jar             | --against is only for Kvorum nodes
            --against old.jar --overload 2              | it takes no --against
            --against old.jar --pairs 0                 | --pairs starts at 1
            --pairs 3                                   | needs --against
            --against valkey --cold                     | --cold compares only builds of Kvorum
            --against valkey --copy move                | --copy compares only builds of Kvorum
            --copy split                                | --copy takes rebuild and move
            --copy move --nodes 6                       | --copy takes no --nodes
            --copy move --read one                      | it takes no --read one
            --copy move --value 1,2                     | --copy takes one --value
            --copy move --give-up soon                  | --give-up takes seconds
            --copy move --give-up 6x                    | a multiple needs --against
            --give-up 60                                | --give-up needs --copy
            --cold --value 1,2                          | --cold takes one --value
            --http --client                             | --http takes neither
            --http --target redis                       | --http is only for Kvorum
            --target valkey --overload 2                | --overload takes no --http
            --against open                              | --against open needs --closed
            --against quorum                            | --against quorum needs --leader
            --leader --against oneSlot                  | --against oneSlot needs --redis crossSlot
            --closed --leader                           | --leader takes no --closed
            --closed --server 127.0.0.1:1               | --closed is only for Kvorum nodes that the bench starts
            --closed --library jedis                    | --closed takes neither
            --closed --cold                             | --closed takes neither
            --closed --copy move                        | --copy takes no --closed
            --closed --overload 2                       | --overload takes no --closed
            --failing-logins 5                          | --failing-logins needs --closed
            --closed --against open --failing-logins 5  | takes no --against
            --closed --failing-logins 0                 | --failing-logins is 1 to 3000
            --sync 3                                    | --round-trip and --sync need --zones
            --zones --round-trip 101                    | are 0 to 100 milliseconds
            --zones --sync NaN                          | are 0 to 100 milliseconds
            --zones --target redis                      | --zones needs a cluster that the bench starts
            --zones --server 127.0.0.1:1                | --zones needs a cluster that the bench starts
            --zones --nodes 6                           | one node in each of three zones
            --zones --cold                              | it takes no --cold
            --zones --copy move                         | --copy takes no --zones
            --zones --overload 2                        | --overload takes no --zones
            --redis oneSlot --closed                    | --redis takes no --closed
            --redis oneSlot --target valkey             | --redis is only for Kvorum nodes
            --redis sharded                             | --redis takes oneSlot or crossSlot
            --redis oneSlot --leader                    | give one of them
            --leader --ops transfer                     | common and undeclared need --redis
            --leader --ops put,undeclared               | common and undeclared need --redis
            """)
    void optionsThatMakeNoSenseAreRefused(String arguments, String message) {
        assertThatIllegalArgumentException().isThrownBy(parse(arguments)::check).withMessageContaining(message);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            --seconds 1                          | kvorum      | get
            --client 2 --read one                | client      | get-one
            --library vertx-redis --rate 100     | vertx-redis | get
            --target cassandra --read one        | cassandra   | get-one
            --target valkey --server 127.0.0.1:1 | valkey      | get
            --http                               | http        | get
            --cold                               | client      | get
            """)
    void aRowNamesItsClientAndReadLevel(String arguments, String target, String read) {
        Main main = parse(arguments);
        main.check();

        assertThat(main.subject().name()).isEqualTo(target);
        assertThat(main.subject().nameOf(Operation.GET)).isEqualTo(read);
        assertThat(main.subject().nameOf(Operation.PUT)).isEqualTo("put");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            --closed --against open                             | QUORUM
            --leader --against quorum                           | QUORUM
            --redis crossSlot --against oneSlot                 | ONE_SLOT
            --redis crossSlot --change-log --against unlogged   | CROSS_SLOT
            """)
    void theOtherClusterDiffersOnlyInWhatIsCompared(String arguments, Kind bucket) {
        Main main = parse(arguments);
        main.check();
        main.subject().checkOtherJar();

        assertThat(main.subject().otherBucket()).isEqualTo(bucket);
    }

    @Test
    void everyCommandOfThePageOnPerformanceIsAccepted() throws IOException {
        String page = Files.readString(Path.of("../../docs/performance.md"));
        List<String> commands = Pattern.compile("\\./kvorum bench ([^`\\n]+)")
                .matcher(page)
                .results()
                .map(found -> found.group(1))
                .toList();

        assertThat(commands).isNotEmpty().allSatisfy(arguments -> {
            Main main = parse(arguments);
            main.check();
            main.subject().checkOtherJar();
        });
    }

    @Test
    void largeValuesGetFewerKeysUnlessTheirNumberIsGiven() {
        assertThat(parse("--ops get --value 100,1024,10224").workloads())
                .extracting(Workload::keys)
                .containsExactly(1_000_000, 1_000_000, 105_021);
        assertThat(parse("--ops get --value 10224 --keys 500000").workloads())
                .extracting(Workload::keys)
                .containsExactly(500_000);
    }

    @Test
    void collectionsAreDrawnByElementAndScriptsByKey() {
        assertThat(parse("--leader --ops hset,script --elements 7 --keys 9").workloads())
                .extracting(Workload::keys)
                .containsExactly(7, 9);
    }

    @Test
    void theClusterTakesItsShapeFromTheOptions() {
        Subject subject = parse("--nodes 9 --loops 4 --read one --jar old.jar --default-jit")
                .subject();

        assertThat(subject.shape(Path.of("checkout"))).isEqualTo(new Shape(Path.of("old.jar"), 9, 4, "one", true));
    }

    @Test
    void zonesHaveDelaysAndShorterDefaults() {
        Main main = parse("--zones --round-trip 0.5");

        assertThat(main.subject().shape(Path.of("checkout")).zones())
                .isEqualTo(new Zones.Delays(Duration.ofNanos(500_000), Duration.ofMillis(2)));
        assertThat(main.workloads())
                .containsExactly(
                        new Workload(Operation.PUT, 256, 100, 20_000, 0, 3),
                        new Workload(Operation.GET, 256, 100, 20_000, 0, 3));
        assertThat(parse("--zones --ops mixed --seconds 10 --keys 7").workloads())
                .containsExactly(new Workload(Operation.MIXED, 256, 100, 7, 0, 10));
    }

    private static Main parse(String arguments) {
        Main main = new Main();
        new CommandLine(main).parseArgs(arguments.split(" ", -1));
        return main;
    }
}
