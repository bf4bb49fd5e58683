package dev.kvorum.server.node;

import static dev.kvorum.server.door.WebUsers.bearer;
import static dev.kvorum.server.door.WebUsers.password;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.authority.command.Command;
import dev.kvorum.core.authority.command.Start;
import dev.kvorum.core.authority.command.VolumeId;
import dev.kvorum.core.authority.command.VolumeStart;
import dev.kvorum.core.ring.Bootstrap;
import dev.kvorum.core.ring.Feature;
import dev.kvorum.keys.KeyFiles;
import dev.kvorum.keys.Policy;
import dev.kvorum.server.door.WebUsers;
import dev.kvorum.storage.files.IdentityFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests on real nodes that users last, and that closing a door ends the way back to an older release. */
class UsersIT extends OnRealNodes {

    private static final Map<String, String> ONE_LOOP = Map.of("KVORUM_LOOPS", "1");
    private static final String SHOP = "{\"defaultBucket\":\"shop\",\"password\":\"" + password("shop") + "\"}";

    @Test
    void aUserOutlastsAJoinARestartWithoutALeaderAndARecovery() throws Exception {
        start(ONE_LOOP);
        nodes.foundAll();
        nodes.awaitRegistered();
        LoopbackNodes.awaitTrue(
                "the user is taken",
                () -> admin.code(0, "PUT", "users/shop", SHOP).equals("ok"));
        assertKnowsUser(0);
        nodes.add();
        admin.invite(0, 3);
        assertKnowsUser(3);

        for (int node = 0; node < 4; node++) {
            nodes.stop(node);
        }
        nodes.startAgain(0);
        assertKnowsUser(0);

        admin.ask(0, "POST", "recover", "{\"clusterId\":\"it\",\"generation\":2}");
        nodes.awaitEndAndRestart(0);
        assertKnowsUser(0);
    }

    private void assertKnowsUser(int node) {
        LoopbackNodes.awaitTrue(
                "it has a ring", () -> nodes.server(node).process().founded() != null);
        assertThat(nodes.http(node, "GET", "default/keys/k", bearer("shop")).body())
                .contains("user shop may not read");
    }

    @Test
    void aClosedDoorRaisesLevelAndFormatWithoutTheHour() throws Exception {
        Path keys = Files.createDirectory(directory.resolve("keys"));
        Files.writeString(keys.resolve("policy.yaml"), Policy.OPEN.text());
        var variables = Map.of("KVORUM_LOOPS", "1", "KV_NODE_KEYS", keys.toString());
        start(variables);
        foundAsIfUpdated();
        awaitLevel(Feature.STREAMS);
        Path identity = nodes.volume(0).resolve("store/identity");
        assertThat(IdentityFile.format(identity)).isEqualTo(3);

        KeyFiles.write(keys, Map.of("policy.yaml", WebUsers.NO_ANONYMOUS.text().getBytes(UTF_8)));

        awaitLevel(Feature.SECURITY);
        assertThat(IdentityFile.format(identity)).isEqualTo(4);
    }

    /** The leader waits an hour if a node has started twice and the log names an older build, even a refused one. */
    private void foundAsIfUpdated() throws Exception {
        nodes.restart(2);
        Bootstrap document = nodes.document("it");
        nodes.found(0, document);
        nodes.found(1, document);
        AuthorityIT.awaitRegistered(nodes, 0);
        var process = new VolumeStart(new VolumeId(1, 1), 1, 1, 0);
        var older = new Start("other", 1, document.nodes().getFirst(), process, Feature.STREAMS.level());
        AuthorityIT.decide(nodes, 0, 0, new Command.Register(older));
        nodes.found(2, document);
    }

    private void awaitLevel(Feature feature) {
        LoopbackNodes.awaitTrue(
                "the level is that of " + feature,
                () -> AuthorityIT.view(nodes, 0).state().featureLevel() == feature.level());
    }
}
