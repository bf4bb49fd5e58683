package dev.kvorum.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.kvorum.cli.output.Json;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class CommandsIT {

    @TempDir
    private Path directory;

    @AutoClose
    private FakeKubernetes kube;

    @BeforeEach
    void start() throws Exception {
        kube = new FakeKubernetes(directory, "*.demo-nodes.shop.svc");
        kube.answers.put("GET /admin/v1/node", "200 {'state':'ready','clients':{'plain':2,'anonymous':1}}");
    }

    @Test
    void statusSucceedsOnlyIfThePresentSpecIsReady() throws Exception {
        Run ready = kube.run("status demo -n shop");
        assertThat(ready.code()).isZero();
        assertThat(ready.out()).startsWith("shop/demo is ready.").contains("4 plaintext, 2 anonymous");

        kube.hasCondition("{'type':'Ready','status':'True','observedGeneration':1}");
        Files.delete(directory.resolve("demo-1.port"));
        Run stale = kube.run("status");
        assertThat(stale.code()).isEqualTo(1);
        assertThat(stale.out()).contains("is not ready", "demo-1 does not answer", "not reported by all nodes");
    }

    @Test
    void statusFailsIfANodeIsSilentOrInTroubleAlthoughTheConditionsAreGood() throws Exception {
        kube.answers.put("demo-1 GET /admin/v1/node", "200 {'name':'demo-1','state':'ready','full':true}");
        assertThat(kube.run("status").code()).isOne();

        Files.delete(directory.resolve("demo-1.port"));
        Run silent = kube.run("status");
        assertThat(silent.code()).isOne();
        assertThat(silent.out()).startsWith("shop/demo is ready, but 1 of 2 nodes");
    }

    @Test
    void aListOfBucketsWithoutItsSizesFailsUnlessTheNodesAreTooOld() {
        kube.answers.put("GET /admin/v1/node", "200 {'buckets':[{'name':'shop'}]}");
        kube.answers.put("GET /admin/v1/sizes", "404 {}");
        assertThat(kube.run("bucket list").code()).isZero();

        kube.answers.put("GET /admin/v1/sizes", "503 {'detail':'it is overloaded'}");
        Run partial = kube.run("bucket list");
        assertThat(partial.code()).isOne();
        assertThat(partial.out()).contains("shop");
        assertThat(partial.err()).contains("it is overloaded");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "restart",
                "replace demo-0 --yes",
                "approve ab12",
                "keys replace-peer-key",
                "keys renew-certificate",
                "keys replace-ca",
                "user rotate app",
                "user delete app"
            })
    void aRequestToThePausedOperatorIsStoredAndFails(String line) throws Exception {
        kube.has("persistentvolumeclaims", "{'items':[{'metadata':{'name':'data-demo-0'}}]}");
        kube.has("kvusers_app", "{'spec':{'cluster':'demo'}}");
        kube.has(
                "kvclusters_demo",
                "{'spec':{'paused':true},'status':{'conditions':[{'type':'ScalingLimited',"
                        + "'message':'kvorum.dev/approved-plan=ab12` approves the change'}]}}");

        Run run = kube.run(line);

        assertThat(run.code()).isOne();
        assertThat(run.err()).contains("spec.paused");
        assertThat(kube.written()).isNotEmpty();
    }

    @Test
    void onlyAPublishedCaIsSwitchedTo() throws Exception {
        Run early = kube.run("keys switch-ca");
        assertThat(early.code()).isOne();
        assertThat(early.err()).contains("no new CA is published", "keys replace-ca");
        assertThat(kube.written()).isEmpty();

        kube.hasCondition("{'type':'Secure','message':'kvorum keys switch-ca does it now'}");
        assertThat(kube.run("keys switch-ca").code()).isZero();
        assertThat(kube.written().toString()).contains("switch-ca");
    }

    @Test
    void aUserIsRotatedAndDeletedOnlyOnceTheOperatorHasDoneIt() throws Exception {
        kube.has("kvusers_app", "{'spec':{'cluster':'demo'},'status':{'binding':{'name':'app-kvuser'}}}");
        kube.willHave("secrets_app-kvuser", "{'data':{'password':'bmV3'}}");
        assertThat(kube.run("user rotate app").out()).contains("has a new password");

        kube.answers.put("GET /admin/v1/users", "200 {'users':[{'name':'app'}]}");
        var deleting = CompletableFuture.supplyAsync(() -> kube.run("user delete app"), Thread::startVirtualThread);
        Awaitility.await().until(() -> deleting.isDone() || kube.requests.size() >= 2);
        assertThat(deleting).isNotDone();
        kube.answers.put("GET /admin/v1/users", "200 {'users':[]}");
        assertThat(deleting.get().code()).isZero();
        assertThat(kube.written().toString()).contains("secrets/app-kvuser");

        kube.has("kvusers_demo-app", "{'spec':{'cluster':'demo'}}");
        assertThat(kube.run("user delete demo-app").err()).contains("would create demo-app again");
    }

    @Test
    void watchingAChangeFailsIfItIsCancelled() throws Exception {
        kube.answers.put("GET /admin/v1/transitions", "200 {'change':{'id':'c1','moves':2}}");
        kube.answers.put("GET /admin/v1/ring/changes", "200 {'changes':[{'id':'c1','state':'cancelled'}]}");
        var watching = CompletableFuture.supplyAsync(() -> kube.run("transitions --watch"), Thread::startVirtualThread);
        Awaitility.await().until(() -> kube.requests.size() >= 2);
        kube.answers.put("GET /admin/v1/transitions", "200 {}");

        assertThat(watching.get()).returns(1, Run::code).returns("kvorum: change c1 was cancelled\n", Run::err);
        assertThat(kube.run("transitions --watch").code()).isZero();
    }

    @Test
    void spreadingOverNoNodeFails() throws Exception {
        kube.hasPods();
        assertThat(kube.run("spread").code()).isOne();
    }

    @Test
    void aBucketIsDeletedOnlyWithConsentAndAfterItHasLeftTheSpec() throws Exception {
        kube.has("kvclusters_demo", "{'spec':{'security':{'tls':'Required'},'buckets':[{'name':'shop'}]}}");
        assertThat(kube.run("bucket delete shpo --yes").err()).contains("too old");
        kube.answers.put(
                "GET /admin/v1/node",
                "200 {'state':'ready','buckets':[{'name':'shpo','mode':'leader','crossSlot':true}],"
                        + "'bucketIds':['shop.0000000a','shpo.0000000b']}");
        kube.answers.put("DELETE /admin/v1/buckets/shpo.0000000b", "200 {'epoch':2}");

        assertThat(kube.run("bucket list").out()).contains("shpo.0000000b", "leader (crossSlot)");
        assertThat(kube.run("bucket delete shop --yes").err()).contains("remove it there first");
        assertThat(kube.run("bucket delete shp --yes").err()).contains("there is no bucket shp");
        assertThat(kube.run("bucket delete shpo").err()).contains("nothing was done");
        assertThat(kube.run("bucket delete shpo --yes").out()).contains("shpo is deleted");
    }

    @Test
    void aRedisIsListedAsSuchAndNotDeletedWhileTheClusterOrAKvUserAsksForIt() throws Exception {
        String own = "user-shop-0123456789abcdef";
        kube.has("kvclusters_demo", "{'spec':{'security':{'tls':'Required'},'redis':true}}");
        kube.answers.put(
                "GET /admin/v1/node",
                "200 {'state':'ready','buckets':[{'name':'redis','redis':true}],'bucketIds':['redis.0000000a','" + own
                        + ".0000000b']}");
        kube.answers.put(
                "GET /admin/v1/users",
                "200 {'users':[{'name':'shop','owner':'kvuser/1','defaultBucket':'" + own + "'}]}");

        assertThat(kube.run("bucket list").out()).contains("(redis)");
        kube.answers.put(
                "GET /admin/v1/sizes",
                "200 {'buckets':[{'name':'redis','keys':4711,'bytes':1200000000,'leader':'a'}]}");
        kube.answers.put("GET /admin/v1/members", "200 {'members':[{'id':'a','name':'demo-0','state':'alive'}]}");
        assertThat(kube.run("bucket list").out()).containsPattern("4711 +1200 MB +demo-0");
        assertThat(kube.run("bucket delete redis --yes").err()).contains("spec.redis of the KVCluster");
        assertThat(kube.run("bucket delete " + own + " --yes").err()).contains("the Redis of the KVUser shop");
        assertThat(kube.run("user create u --redis --dry-run").out())
                .containsIgnoringWhitespaces("\"redis\":true")
                .doesNotContain("defaultBucket");
        assertThat(kube.run("user create u --redis -b a").err()).contains("give either");
        assertThat(kube.run("user create u").err()).contains("give either");
    }

    @Test
    void aShardedRedisIsListedAsSuchAndNotDeletedWhileAKvUserMovesIntoIt() throws Exception {
        String own = "sharded-shop-0123456789abcdef";
        kube.has("kvclusters_demo", "{'spec':{'security':{'tls':'Required'},'shardedRedis':true}}");
        kube.answers.put(
                "GET /admin/v1/node",
                "200 {'state':'ready','buckets':[{'name':'redis','redis':true,'crossSlot':true}],"
                        + "'bucketIds':['redis.0000000a','" + own + ".0000000b']}");
        kube.answers.put(
                "GET /admin/v1/users",
                "200 {'users':[{'name':'shop','owner':'kvuser/1','defaultBucket':'redis','rights':[{'bucket':'" + own
                        + "'}]}]}");

        assertThat(kube.run("bucket list").out()).contains("leader (sharded redis)");
        assertThat(kube.run("bucket delete redis --yes").err()).contains("spec.shardedRedis of the KVCluster");
        assertThat(kube.run("bucket delete " + own + " --yes").err()).contains("remove its spec.shardedRedis");
        assertThat(kube.run("user create u --sharded-redis --dry-run").out())
                .containsIgnoringWhitespaces("\"shardedRedis\":true")
                .doesNotContain("defaultBucket", "\"redis\"");
        assertThat(kube.run("user create u --sharded-redis --redis").err()).contains("give either");
    }

    @Test
    void spreadingReportsEachNodeAndFailsIfOneHasNotDoneIt() throws Exception {
        kube.answers.put(
                "POST /admin/v1/connections/close", "200 {'connections':9,'clusterClients':2,'closed':6,'busy':1}");
        Run done = kube.run("spread");
        assertThat(done.code()).isZero();
        assertThat(done.out()).containsPattern("demo-0 +9 +2 +6 +1").contains("demo-1");

        Files.delete(directory.resolve("demo-1.port"));
        Run partly = kube.run("spread --percent 50");
        assertThat(partly.code()).isEqualTo(1);
        assertThat(partly.out()).contains("demo-0");
        assertThat(partly.err()).contains("demo-1 does not answer");
        assertThat(kube.run("spread --percent 0").code()).isEqualTo(2);
    }

    @Test
    void ofSeveralClustersNoneIsGuessed() throws Exception {
        kube.has("kvclusters", "{'items':[{'metadata':{'name':'demo'}},{'metadata':{'name':'b'}}]}");

        assertThat(kube.run("restart"))
                .isEqualTo(new Run(2, "", "kvorum: there are several KVClusters; give -c with one of b, demo\n"));
    }

    @Test
    void aReportHasNeitherSecretsNorKeysAndOverwritesNothing() throws Exception {
        kube.answers.put("GET /admin/v1/stats", "200 {'uptimeMs':7,'topKeys':[{'key':'private'}]}");
        kube.answers.put(
                "GET /admin/v1/jobs",
                "200 {'jobs':[{'kind':'restore','cause':{'message':'private'},'note':'private'}]}");
        kube.has("kvrestores", "{'items':[{'kind':'KVRestore','spec':{'cluster':'demo','prefix':'private'}}]}");
        kube.has("pods_demo-0_log", "started\nDEBUG RedisLibrary: a script logs: private\n");
        Files.writeString(
                directory.resolve("pods_demo-0_log"), "kept, for example 'private'\n", StandardOpenOption.APPEND);
        Path file = directory.resolve("report.zip");

        assertThat(Run.of(kube.environment(), "", "report", "--file=" + file).code())
                .as("a log is missing")
                .isOne();
        assertThat(Run.of(kube.environment(), "", "report", "--file=" + file).err())
                .contains("exists already");

        StringBuilder all = new StringBuilder();
        try (var zip = new ZipFile(file.toFile())) {
            for (ZipEntry entry : zip.stream().toList()) {
                all.append(new String(zip.getInputStream(entry).readAllBytes(), UTF_8));
            }
        }
        assertThat(all)
                .contains("uptimeMs", "started", "KVRestore", "logs/demo-1.log: the pod is gone")
                .doesNotContain("private", FakeKubernetes.TOKEN, "ca.crt");
    }

    @Test
    void pointsShowRangesGapsAndTheTimeThatUndoesAFlush() {
        kube.answers.put("GET /admin/v1/points", """
                200 {'ranges':[{'from':'T1','to':'T2','cluster':'a'},{'from':'T3','to':'T6','cluster':'a'}],
                     'gaps':[{'from':'T2','to':'T3','reason':'file_missing'}],
                     'events':[{'time':'T1','kind':'deletions','bucket':'shop','deletions':12345},
                               {'time':'T5','before':'T4','kind':'flush','bucket':'redis','database':3}]}""");

        assertThat(kube.run("backup points").out().lines().map(line -> line.replaceAll(" +", " ")))
                .containsExactly(
                        "FROM TO RESTORABLE",
                        "T1 T2 yes",
                        "T2 T3 no: a file of the log is missing",
                        "T3 T6 yes",
                        "",
                        "TIME BUCKET EVENT TO UNDO IT",
                        "T1 shop 12345 deletions no earlier point; use --before",
                        "T5 redis flush of database 3 --at T4 --database 3");
        assertThat(Json.parse(kube.run("backup points -o json").out()).at("/events/1/before"))
                .hasToString("\"T4\"");

        kube.answers.put("GET /admin/v1/points", "200 {'ranges':[],'gaps':[],'events':[]}");
        assertThat(kube.run("backup points").out()).contains("No point in time", "spec.backup.continuous");
    }

    @Test
    void aRestoreNeedsOneClearTime() throws Exception {
        Run zoneless = kube.run("restore -b a --at 2027-01-05T10:00");
        assertThat(zoneless.code()).isEqualTo(2);
        assertThat(zoneless.err()).contains("--at", "has no time zone");
        assertThat(kube.run("restore -b a --at latest --before -1h").code()).isEqualTo(2);
        assertThat(kube.run("restore 20270105T090000Z-3f9a -b a --at latest").code())
                .isEqualTo(2);
        assertThat(kube.written()).isEmpty();

        assertThat(kube.run("restore -b a --into b --at 2027-01-05T10:00:00.5+01:00 --no-wait")
                        .code())
                .isZero();
        assertThat(kube.written()).contains("{'bucket':'a','into':'b','at':'2027-01-05T09:00:00.500Z','existing'");
    }

    @Test
    void replacingNeedsConsentAndApprovingThePlansName() throws Exception {
        kube.has("persistentvolumeclaims", "{'items':[{'metadata':{'name':'data-demo-0'}}]}");
        kube.hasCondition("{'type':'ScalingLimited','message':'kvorum.dev/approved-plan=ab12` approves the change'}");
        for (String refused : List.of("replace demo-0", "replace other-0 --yes", "approve", "approve ff00")) {
            assertThat(kube.run(refused).code()).as(refused).isEqualTo(1);
        }
        assertThat(kube.written()).isEmpty();

        kube.run("replace demo-0 --yes");
        kube.run("approve ab12");

        assertThat(kube.written())
                .containsSubsequence("data-demo-0", "'kvorum.dev/replace':'true'", "'kvorum.dev/approved-plan':'ab12'");
    }

    @Test
    void underTheOperatorJobsAndUsersAreResources() throws Exception {
        kube.has("kvbackups_b", "{'kind':'KVBackup','status':{'phase':'Completed','backup':'id','keys':3,'bytes':9}}");
        kube.has(
                "kvusers_u",
                "{'spec':{'cluster':{'name':'demo'}},'status':{'conditions':[{'type':'Ready','status':'True'}]}}");

        assertThat(kube.run("backup now --name b --full").out())
                .isEqualTo("The backup id is completed: 3 keys, 9 B.\n");
        assertThat(kube.run("restore -b a --before 2027-01-05T10:00+01:00 --no-wait")
                        .code())
                .isZero();
        assertThat(kube.run("user create unborn -b a --dry-run").out())
                .containsIgnoringWhitespaces("\"kind\":\"KVUser\"", "\"cluster\":{\"name\":\"demo\"}", "unborn");
        assertThat(kube.written()).doesNotContain("unborn");
        assertThat(kube.run("user create u -b a --read a/eu:").code()).isZero();

        assertThat(kube.written())
                .contains(
                        "{'full':true,'cluster':'demo'}",
                        "'before':'2027-01-05T09:00:00Z','existing':'Keep'",
                        "'rights':[{'bucket':'a','prefix':'eu:','allow':['read']}]");
        assertThat(kube.requests).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"failed", "partial"})
    void aJobThatDoesNotCompleteFailsWithItsCause(String phase) {
        kube.answers.put("POST /admin/v1/backups/latest/rehearsals", "200 {'id':'j','phase':'waiting'}");
        kube.answers.put(
                "GET /admin/v1/jobs/j", "200 {'phase':'" + phase + "','cause':{'message':'a.sst is damaged'}}");

        Run run = kube.run("backup rehearse");

        assertThat(run.code()).isEqualTo(1);
        assertThat(run.err()).isEqualTo("kvorum: a.sst is damaged\n");
    }

    @Test
    void aJobThatANodeHasRefusedFailsWithItsSentenceAlone() throws Exception {
        kube.has(
                "kvbackups_n",
                "{'kind':'KVBackup','status':{'phase':'Failed','conditions':[{'type':'Complete','message':"
                        + "'10.0.0.7:9600/admin/v1/backups answered 404: there is no bucket b; declare it'}]}}");

        assertThat(kube.run("backup now --name=n").err()).endsWith("\nkvorum: there is no bucket b; declare it\n");
    }

    @Test
    void aRestoreDoesNotCallWhatItHasReadTheSizeOfItsKeys() {
        kube.answers.put("DELETE /admin/v1/jobs/j", "200 {'kind':'restore','phase':'completed','keys':3,'bytes':9}");

        assertThat(kube.run("backup cancel j").out())
                .isEqualTo("The restore is completed: 3 keys (the nodes have read 9 B).\n");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "NOT all data is back: 1 key exists already, and was kept, and it differs from the backup|1|0",
                "8 keys exist already, and were kept|1|0",
                "no key was restored, because the backup has no key in bucket a|1|1",
                "NOT all data is back: 1 key exists already, and was kept; 2 keys had siblings|1|1",
                "1 function library was not restored|1|1",
                "1 key exists already, with the same value; 1 key has expired since, and was not restored|0|0"
            })
    void aRestoreThatLeavesDataOutFailsAlsoIfAnOlderOperatorCallsItComplete(String note, int plain, int merging)
            throws Exception {
        kube.has(
                "kvrestores_any",
                "{'kind':'KVRestore','status':{'phase':'Completed','conditions':[{'type':'Complete',"
                        + "'message':'restore j has completed with 3 keys: " + note + "'}]}}");

        assertThat(kube.run("restore -b a").code()).isEqualTo(plain);
        assertThat(kube.run("restore -b a --merge").code()).isEqualTo(merging);
    }

    @Test
    void onlyWhoeverMayAskTheNodesSeesTheKeysOfAPartialRestore() throws Exception {
        kube.has(
                "kvrestores_any",
                "{'kind':'KVRestore','status':{'phase':'Partial','id':'j','conditions':[{'type':'Complete',"
                        + "'message':'restore j is partial: 1 key does not fit the bucket'}]}}");
        kube.answers.put("GET /admin/v1/jobs/j", "200 {'cause':{'message':'1 key does not fit, such as cart:7'}}");
        assertThat(kube.run("restore -b a").err()).contains("cart:7");

        kube.has("secrets_demo-admin.forbidden", "");
        Run restricted = kube.run("restore -b a --merge");
        assertThat(restricted.code()).isEqualTo(1);
        assertThat(restricted.err()).endsWith("1 key does not fit the bucket\n");
    }

    @Test
    void aDatabaseIsNeverSilentlyIgnored() throws Exception {
        assertThat(kube.run("restore -b a --database 16").code()).isEqualTo(2);
        kube.has("pruned", "{'spec':{'bucket':'a'}}");
        assertThat(kube.run("restore -b a --database 3").err()).contains("CRD is too old for --database");
        assertThat(kube.written()).isEmpty();

        Files.delete(directory.resolve("pruned"));
        kube.has("kvrestores_any", "{'kind':'KVRestore','status':{'phase':'Completed'}}");
        assertThat(kube.run("restore -b a --database 3").err()).contains("operator does not know --database");
        kube.has("kvrestores_any", "{'kind':'KVRestore','status':{'phase':'Completed','database':3}}");
        assertThat(kube.run("restore -b a --database 3").code()).isZero();
        assertThat(kube.written()).contains("'database':3", "'generateName':'manual-");
    }

    @Test
    void anEarlierBackupOfTheSameNameDoesNotPassForANewOne() throws Exception {
        HttpServer node = HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0);
        node.createContext("/", exchange -> {
            try (exchange) {
                exchange.sendResponseHeaders(200, 0);
                String job = "{'id':'j','kind':'backup','name':'a','phase':'completed'}";
                exchange.getResponseBody().write(job.replace('\'', '"').getBytes(StandardCharsets.UTF_8));
            }
        });
        node.start();
        try {
            String server =
                    "--admin-server=http://127.0.0.1:" + node.getAddress().getPort();
            Run run = Run.of("backup", "now", "--name=a", server);

            assertThat(run.code()).isEqualTo(1);
            assertThat(run.err()).contains("no backup was taken");
        } finally {
            node.stop(0);
        }
    }

    @Test
    void aListWithUnreadableBackupsFails() {
        kube.answers.put(
                "GET /admin/v1/backups",
                "200 {'backups':[{'id':'good'}],'unreadable':[{'id':'bad','cause':{'message':'it is damaged'}}]}");

        Run run = kube.run("backup list");

        assertThat(run.code()).isEqualTo(1);
        assertThat(run.out()).contains("good");
        assertThat(run.err()).contains("bad: it is damaged");
    }

    @Test
    void recoveryBeginsAtTheNewestNodeAndOnlyWithConsent() {
        kube.answers.put("demo-1 GET /admin/v1/ring", "200 {'clusterId':'c','generation':1,'applied':9}");

        assertThat(kube.run("recover").code()).isEqualTo(1);
        assertThat(kube.run("recover --yes").out()).endsWith("demo-1 starts generation 2\n");

        assertThat(kube.requests)
                .filteredOn(request -> request.contains("POST"))
                .containsExactly("demo-1 POST /admin/v1/recover {\"clusterId\":\"c\",\"generation\":2}");
    }
}
