package dev.kvorum.cli.transfer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.cli.Run;
import dev.kvorum.cli.resp.Session;
import org.junit.jupiter.api.Test;

/** The bucket sharded stands for a user's Redis that was restored without its user and without a mark. */
class AdoptedBucketIT extends OnServers {

    @Test
    void theAdviceForAnExistingBucketClosesItToAnonymousClients() {
        try (Session anonymous = Servers.bucket("sharded")) {
            anonymous.ask("SET", "secret", 1);
        }
        assertThat(run("get secret -b sharded").out()).isEqualTo("1\n");
        String refusal = run("user create sharded --sharded-redis").err();
        assertThat(refusal).contains("replace --sharded-redis with ");

        Run created = run("user create sharded "
                + refusal.replaceFirst("(?s).* with ", "").strip());

        assertThat(created.code()).as(created.err()).isZero();
        Run closed = run("get secret -b sharded");
        assertThat(closed.out()).isEmpty();
        assertThat(closed.code()).isNotZero();
        assertThat(run("user create other --bucket absent --private").err()).contains("there is no bucket absent");
        assertThat(run("user create other --redis --private").code()).isEqualTo(2);
    }

    private static Run run(String line) {
        String addresses = "--server http://%1$s:8080 --admin-server http://%1$s:9600 ".formatted(Servers.HOST);
        return Run.of((addresses + line).split(" ", -1));
    }
}
