package dev.kvorum.benchmarks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.kvorum.benchmarks.busy.Scene;
import dev.kvorum.benchmarks.busy.Scenes;
import dev.kvorum.benchmarks.dataset.Dataset;
import dev.kvorum.benchmarks.load.Operation;
import dev.kvorum.benchmarks.load.Recorder;
import dev.kvorum.benchmarks.load.Workload;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

class SubcommandsTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            busy split                    | the scenes are grow, shrink
            busy shrink                   | grow comes first
            busy grow,backup,grow         | must take turns
            busy --clients 8              | --clients is 9 to 1000
            busy --value 10225            | --value is 1 to 10224
            busy --seconds 0              | --seconds and --give-up at 1
            --jar old.jar busy            | give all options after the word busy
            scale 3,2                     | a cluster has 3 to 30 nodes
            scale --loops 0               | --loops is 1 to 64
            scale --cpu-limit 20%         | --cpu-limit takes cores or millicores
            scale --cpu-limit 0.04        | --cpu-limit starts at 50m
            scale 3,10                    | 10 nodes with 200m each leave the clients nothing
            """)
    void optionsThatMakeNoSenseAreRefused(String arguments, String message) {
        Object command = parse(arguments);

        assertThatIllegalArgumentException()
                .isThrownBy(command instanceof Busy busy ? busy::plan : () -> ((ScaleOut) command).check(2))
                .withMessageContaining(message);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            latency --sync -1   | --round-trip and --sync are 0 to 100
            latency --value 0   | --value is 1 to 10224
            latency --seconds 0 | --seconds at 1
            --zones latency     | give all options after the word latency
            """)
    void latencyRefusesOptionsThatMakeNoSense(String arguments, String message) {
        assertThatIllegalArgumentException()
                .isThrownBy(((Latency) parse(arguments))::check)
                .withMessageContaining(message);
    }

    @Test
    void allScenesRunUnlessSomeAreNamed() {
        Scenes.Plan all = ((Busy) parse("busy")).plan();
        Scenes.Plan some = ((Busy) parse("busy grow,shrink,grow --keys 7 --value 9")).plan();

        assertThat(all.scenes()).containsExactly(Scene.values());
        assertThat(some.scenes()).containsExactly(Scene.GROW, Scene.SHRINK, Scene.GROW);
        assertThat(some.dataset()).isEqualTo(new Dataset(7, 9));
    }

    @ParameterizedTest
    @CsvSource({"200m, 200", "0.25, 250", "2, 2000"})
    void aCpuLimitIsWrittenAsInKubernetes(String limit, int millicores) {
        assertThat(ScaleOut.millicores(limit)).isEqualTo(millicores);
    }

    @Test
    void aRowOfALargerClusterGivesItsRatioAndTheShareOfAllQuotasThatItUsed() {
        var three = new ScaleOut.Result(ScaleOut.Kind.LEADER_PUT, 3, 2, row(20_000, 12_000));
        var six = new ScaleOut.Result(ScaleOut.Kind.LEADER_PUT, 6, 1, row(18_000, 9_000));

        assertThat(three.line(200, three))
                .isEqualToNormalizingWhitespace("3 leader put plain 1000 1.00 5.0 600.0 100% 0 0");
        assertThat(six.line(200, three))
                .isEqualToNormalizingWhitespace("6 leader put plain 1800 1.80 5.0 500.0 75% 0 0");
    }

    @ParameterizedTest
    @CsvSource({"3, 3", "6, 1", "9, 1"})
    void aSmallerClusterRunsAsOftenAsItFitsIntoTheLargest(int size, int copies) {
        assertThat(((ScaleOut) parse("scale 3,6,9 --rows get,client-get")).copies(size))
                .isEqualTo(copies);
    }

    private static Row row(int requests, long serverCpuMs) {
        Recorder recorder = new Recorder();
        recorder.latencies().recordValueWithCount(5_000_000, requests);
        Workload workload = new Workload(Operation.PUT, 1, 1, 1, 0, 10);
        return new Row("leader", "put", workload, 10, recorder, serverCpuMs, 0, 0, 0, null, null);
    }

    private static Object parse(String arguments) {
        return new CommandLine(new Main())
                .parseArgs(arguments.split(" ", -1))
                .subcommand()
                .commandSpec()
                .userObject();
    }
}
