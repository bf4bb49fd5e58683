package dev.kvorum.server.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.redis.ScriptTexts;
import dev.kvorum.core.ring.BucketSettings;
import dev.kvorum.core.ring.BucketTraits;
import dev.kvorum.core.ring.Feature;
import dev.kvorum.server.data.Loop;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests Lua scripts on three real nodes. A bar separates the words of a command. */
class ScriptsIT extends OnRealNodes {

    private static final String COUNT = "return redis.call('incr', KEYS[1])";
    private static final String SHA = ScriptTexts.sha(COUNT.getBytes(UTF_8));

    private static final String LOAD = "FUNCTION|LOAD|REPLACE|#!lua name=a\n" + " ".repeat(100_000)
            + "redis.register_function('add', function(keys) return redis.call('incrby', keys[1], STEP) end)";

    @Test
    void scriptsRunThroughEveryNode() throws Exception {
        start(Map.of("KVORUM_LOOPS", "1", "KVORUM_REQUEST_TIMEOUT_MS", "9000"));
        nodes.buckets.add(BucketSettings.led("redis").with(new BucketTraits(true, false, 10_240, true)));
        nodes.buckets.add(BucketSettings.named("locks").with(new BucketTraits(false, false, 10_240, true)));
        nodes.buckets.add(BucketSettings.led("slots").with(new BucketTraits(false, true, 10_240, true)));
        nodes.foundAll();
        nodes.awaitFeature(Feature.TEXTS_OF_LINKS);
        nodes.awaitFirstHomes();
        LoopbackNodes.awaitTrue(
                "the slot has a leader", () -> ask(0, "redis", "EXISTS|n").equals(":0"));
        assertThat(ask(0, "default", "EVAL|return 1|0")).contains("scripts: true");
        aScriptThatOneNodeLoadedRunsThroughAll();
        aTransactionCountsALoadedScriptOnce();
        otherTextsNeitherDisplaceALoadedScriptNorHalveATransaction();
        anErrorKeepsEarlierWritesAndALimitDiscardsAll();
        aKilledScriptHasNoEffect();
        aCommandMayHaveVeryManyArguments();
        aQuorumBucketAllowsOneKey();
        List.of("redis", "locks", "slots").forEach(this::aLibraryBelongsToItsBucketAtEveryNode);
        someThingsNeedOneSlot();
        aTextCrossesEachLinkOnce();
        aScriptListsKeysAndWaitCountsTheirReplicas();
        aNodeThatStartsCopiesTheLoadedScripts();
        librariesOutlastARestartOfAllNodes();
    }

    private void aTextCrossesEachLinkOnce() {
        String text = " ".repeat(100_000) + COUNT;
        String evalsha = "EVALSHA|" + ScriptTexts.sha(text.getBytes(UTF_8)) + "|1|once";
        for (String bucket : List.of("redis", "locks", "slots")) {
            for (String call : List.of("EVAL|" + text + "|1|once", evalsha, "FCALL|add|1|once")) {
                callThroughAll(bucket, call);
                long beforeBytes = sentBytes();
                for (int round = 0; round < 5; round++) {
                    callThroughAll(bucket, call);
                }
                assertThat(sentBytes() - beforeBytes)
                        .as("%.7s in %s sends less than half of its 20 forwarded texts", call, bucket)
                        .isLessThan(10L * text.length());
            }
        }
    }

    private void callThroughAll(String bucket, String call) {
        for (int node = 0; node < 3; node++) {
            assertThat(ask(node, bucket, call)).startsWith(":");
            assertThat(ask(node, bucket, "MULTI", "SET|once|0", call, "EXEC")).startsWith("*2 +OK :");
        }
    }

    private long sentBytes() {
        return Stream.of(0, 1, 2)
                .flatMap(node -> nodes.server(node).process().loops().stream())
                .mapToLong(Loop::sentBytes)
                .sum();
    }

    private void aLibraryBelongsToItsBucketAtEveryNode(String bucket) {
        LoopbackNodes.awaitTrue(
                "all slots answer", () -> ask(0, bucket, "FLUSHDB").equals("+OK"));
        assertThat(ask(0, bucket, "FCALL|add|1|f")).isEqualTo("-ERR Function not found");
        assertThat(ask(0, bucket, LOAD.replace("STEP", "100"), "KV.ONCE|id|FCALL|add|1|f"))
                .isEqualTo(":100");
        assertThat(ask(1, bucket, LOAD.replace("STEP", "1"), "KV.ONCE|id|FCALL|add|1|f"))
                .isEqualTo(":100");
        for (int node = 0; node < 3; node++) {
            assertThat(ask(node, bucket, "WATCH|f", "MULTI", "SET|f|0", "FCALL|add|1|f", "FCALL|ADD|1|f", "EXEC"))
                    .isEqualTo("*3 +OK :1 :2");
        }
        assertThat(ask(2, bucket, "KEYS|*")).isEqualTo("*1 $1 f");
        assertThat(ask(2, bucket, "FLUSHDB", "FCALL|add|1|f")).isEqualTo(":1");
    }

    private void someThingsNeedOneSlot() {
        assertThat(ask(0, "redis", "MULTI", LOAD.replace("STEP", "7"), "FCALL|add|1|g", "EXEC"))
                .isEqualTo("*2 $1 a :7");
        assertThat(ask(0, "slots", "MULTI", "FUNCTION|FLUSH", "EXEC")).startsWith("-EXECABORT");
        assertThat(ask(0, "slots", "MULTI", "FCALL|add|1|g", "FCALL|add|1|h", "EXEC"))
                .isEqualTo("*2 :1 :1");
        assertThat(ask(0, "slots", "EVAL|#!lua flags=no-cluster\nreturn 1|0")).contains("oneSlot");
    }

    private void aScriptListsKeysAndWaitCountsTheirReplicas() {
        String flush = "EVAL|return redis.call('del', unpack(redis.call('keys', 'site:*')))|0";
        for (int node = 0; node < 3; node++) {
            assertThat(ask(node, "redis", "MSET|site:1|a|site:2|b", flush)).isEqualTo(":2");
            assertThat(ask(node, "redis", "SET|w|1", "RPUSH|q|x", "INCR|w", "WAITAOF|1|2|9000"))
                    .isEqualTo("*2 :1 :2");
            assertThat(ask(node, "locks", "MSET|a|1|b|2", "WAIT|2|9000")).isEqualTo(":2");
        }
        assertThat(ask(0, "redis", "SET|w|1", "WAIT|3|20", "ROLE")).isEqualTo("*3 $6 master :0 *0");
        assertThat(ask(0, "slots", flush)).contains("oneSlot");
        assertThat(ask(0, "slots", "MULTI", "DBSIZE", "EXEC")).startsWith("-EXECABORT");
    }

    private void librariesOutlastARestartOfAllNodes() throws Exception {
        for (int node = 0; node < 3; node++) {
            nodes.stop(node);
        }
        for (int node = 0; node < 3; node++) {
            nodes.startAgain(node);
        }
        for (String bucket : List.of("redis", "locks", "slots")) {
            LoopbackNodes.awaitTrue(
                    "the function runs", () -> ask(1, bucket, "FCALL|add|1|f").startsWith(":"));
        }
    }

    private void aScriptThatOneNodeLoadedRunsThroughAll() {
        assertThat(ask(0, "redis", "EVALSHA|" + SHA + "|1|n")).startsWith("-NOSCRIPT");
        assertThat(ask(0, "redis", "SCRIPT|LOAD|return (")).startsWith("-ERR Error compiling");
        assertThat(ask(0, "redis", "SCRIPT|LOAD|" + COUNT)).endsWith(SHA);
        for (int node = 0; node < 3; node++) {
            assertThat(ask(node, "redis", "MULTI", "SCRIPT|EXISTS|" + SHA, "EVALSHA|" + SHA + "|1|n", "EXEC"))
                    .isEqualTo("*2 *1 :1 :" + (node + 1));
        }
        assertThat(ask(0, "redis", "SCRIPT|SHOW|" + SHA)).endsWith(COUNT);
        assertThat(ask(0, "redis", "INFO|memory")).contains("number_of_cached_scripts:2");
        assertThat(ask(0, "redis", "SCRIPT|FLUSH")).isEqualTo("+OK");
        assertThat(ask(0, "redis", "EVALSHA|" + SHA + "|1|n")).startsWith("-NOSCRIPT");
    }

    private void aTransactionCountsALoadedScriptOnce() {
        String text = " ".repeat(100_000) + COUNT;
        ask(0, "redis", "SCRIPT|LOAD|" + text);
        String calls = ("EVALSHA|" + ScriptTexts.sha(text.getBytes(UTF_8)) + "|1|calls;").repeat(300);
        for (int node = 0; node < 3; node++) {
            assertThat(ask(node, "redis", ("MULTI;" + calls + "KV.ONCE|calls|EXEC").split(";", -1)))
                    .endsWith(":299 :300");
        }
    }

    private void otherTextsNeitherDisplaceALoadedScriptNorHalveATransaction() {
        ask(0, "redis", "SCRIPT|LOAD|" + COUNT, "EVAL|return 5|0");
        assertThat(ask(1, "redis", "MULTI", "EVALSHA|" + "0".repeat(40) + "|0", "EXEC"))
                .startsWith("*1 -NOSCRIPT");
        for (int number = 0; number < 45; number++) {
            ask(0, "redis", "EVAL|" + " ".repeat(100_000) + "return " + number + "|0");
        }
        assertThat(ask(0, "redis", "MULTI", "INCR|both", "EVALSHA|" + SHA + "|1|both", "EXEC"))
                .isEqualTo("*2 :1 :2");
        String evicted = ScriptTexts.sha("return 5".getBytes(UTF_8));
        assertThat(ask(1, "redis", "MULTI", "INCR|both", "EVALSHA|" + evicted + "|0", "EXEC"))
                .startsWith("-EXECABORT");
    }

    private void aNodeThatStartsCopiesTheLoadedScripts() throws Exception {
        nodes.stop(2);
        nodes.startAgain(2);
        LoopbackNodes.awaitTrue(
                "it has both", () -> nodes.server(2).process().scripts().textCount() == 2);
    }

    private void anErrorKeepsEarlierWritesAndALimitDiscardsAll() {
        String write = "EVAL|" + " ".repeat(40_000) + "redis.call('incr', 'a') ";
        assertThat(ask(1, "redis", write + "error('x')|0")).startsWith("-ERR user_script:1: x");
        for (String endless :
                List.of("while true do end", "string.rep('x', 1e9)", "string.rep('a', 150):find('.-.-.-.-b')")) {
            assertThat(ask(1, "redis", "MULTI", "INCR|a", write + endless + "|0", "EXEC"))
                    .startsWith("-")
                    .contains("the script needs more");
        }
        assertThat(ask(2, "redis", "EVAL_RO|return redis.call('get', 'a')|0")).isEqualTo("$1 1");
    }

    private void aKilledScriptHasNoEffect() throws Exception {
        for (int node = 0; node < 3; node++) {
            int other = (node + 1) % 3;
            var reply = new FutureTask<>(() -> ask(other, "redis", "EVAL|redis.call('incr', 'a') while true do end|0"));
            Thread.ofPlatform().start(reply);
            int killer = node;
            LoopbackNodes.awaitTrue(
                    "the script is killed",
                    () -> ask(killer, "redis", "SCRIPT|KILL").equals("+OK"));
            assertThat(reply.get()).contains("killed by user");
        }
        assertThat(ask(0, "redis", "SCRIPT|KILL")).startsWith("-NOTBUSY");
        assertThat(ask(0, "redis", "GET|a")).isEqualTo("$1 1");
    }

    private void aCommandMayHaveVeryManyArguments() {
        assertThat(ask(1, "redis", "RPUSH|many" + "|x".repeat(70_000))).isEqualTo(":70000");
    }

    private void aQuorumBucketAllowsOneKey() {
        assertThat(ask(1, "locks", "EVAL|" + COUNT + "|1|n", "EVALSHA|" + SHA + "|1|n"))
                .isEqualTo(":2");
        assertThat(ask(1, "locks", "EVAL|redis.call('del', 'n') redis.pcall('get', 'm')|1|n"))
                .startsWith("-CROSSSLOT");
        assertThat(ask(2, "locks", "MULTI", "EVAL|return 7|0", "GET|n", "EXEC")).isEqualTo("*2 :7 $1 2");
    }

    /** The reply to the last command. */
    private String ask(int node, String bucket, String... commands) {
        var all = Stream.concat(Stream.of("KV.BUCKET|" + bucket), Stream.of(commands))
                .map(command -> List.of(command.split("[|]", -1)));
        return Redis.ask(nodes.host(node), all.toList()).getLast();
    }
}
