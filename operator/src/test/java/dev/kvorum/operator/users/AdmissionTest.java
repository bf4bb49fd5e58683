package dev.kvorum.operator.users;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.crds.user.KVUserSpec;
import dev.kvorum.operator.node.NodeAdminException;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class AdmissionTest {

    private static final String GUEST = "team/app";
    private static final String BOTH = "rights: [{bucket: shop, allow: [write]}, {bucket: prices, allow: [read]}]\n";

    private final UserGround ground = new UserGround();

    @Test
    void namespaceWithoutAGrantGetsNothingAndNoneOfItsSecretsIsRead() {
        ground.grant("other", "shop");
        ground.apply(GUEST, "password: {secretName: own}");

        assertThat(ground.ready(GUEST).reason()).isEqualTo("NotGranted");
        assertThat(ground.writes).containsExactly("status");
        assertThat(ground.reads).isZero();
    }

    @Test
    void userFromAnotherNamespaceHasANameOfItsOwnAndIsNoAdmin() {
        ground.grant("team", "shop");
        ground.ask(GUEST, "admin: Full");
        ground.apply("data/app", "admin: Full");

        assertThat(ground.stored("app").admin()).isEqualTo(KVUserSpec.Admin.FULL);
        assertThat(ground.stored("team.app").admin()).isEqualTo(KVUserSpec.Admin.NONE);
        assertThat(ground.binding(GUEST)).containsEntry("username", "team.app");
        assertThat(ground.ready(GUEST).reason()).isEqualTo("NotGranted");
    }

    @Test
    void withdrawnGrantTakesTheRightAndThenTheUser() {
        admitGuest();

        ground.grant("team", "shop");
        ground.pass();
        assertThat(buckets("team.app")).containsExactly("shop");
        assertThat(ground.ready(GUEST).message()).contains("prices");
        assertThat(ground.writes).doesNotContain("delete");

        ground.grants = List.of();
        ground.pass();
        assertThat(ground.accounts.stored).isEmpty();
    }

    @Test
    void userThatCannotBeChangedDoesNotKeepAWithdrawnRight() {
        admitGuest();
        ground.network = (verb, write) -> {
            if (verb.equals("put")) {
                throw new NodeAdminException("the prefix is too long", 400);
            }
            write.run();
        };

        ground.grant("team", "shop");
        ground.settle();

        assertThat(ground.accounts.stored).isEmpty();
        assertThat(ground.ready(GUEST).reason()).isEqualTo("AuthorityRefused");
    }

    @Test
    void userOfANamespaceThatCannotBeListedStaysAsLongAsItsGrant() {
        admitGuest();
        ground.unwatched.add("team");
        ground.users.clear();

        ground.settle();
        assertThat(ground.accounts.stored).containsKey("team.app");

        ground.grants = List.of();
        ground.settle();
        assertThat(ground.accounts.stored).isEmpty();
    }

    @Test
    void certificateNameStaysWithItsHolderEvenAgainstAnOlderUser() {
        String named = "certificateName: spiffe://corp/shop";
        ground.ask("data/older", "");
        ground.apply("data/holder", named);

        ground.apply("data/older", named);
        assertThat(ground.ready("data/older").reason()).isEqualTo("CertificateNameTaken");
        assertThat(ground.stored("older").certificateName()).isNull();

        ground.users.remove("data/holder");
        ground.settle();
        assertThat(ground.stored("older").certificateName()).isEqualTo("spiffe://corp/shop");
    }

    @Test
    void freeCertificateNameGoesToTheNamespaceOfTheClusterFirst() {
        ground.grant("team", "shop");
        ground.ask(GUEST, "certificateName: shop.example");
        ground.apply("data/younger", "certificateName: shop.example");

        assertThat(ground.stored("younger").certificateName()).isEqualTo("shop.example");
        assertThat(ground.stored("team.app").certificateName()).isNull();
    }

    @Test
    void userWaitsForItsDefaultBucketAndEachRightForItsOwn() {
        ground.buckets.clear();
        ground.buckets.add("default");
        ground.apply("data/app", BOTH);
        assertThat(ground.accounts.stored).isEmpty();

        ground.buckets.add("shop");
        ground.settle();
        assertThat(buckets("app")).containsExactly("shop");
        assertThat(ground.ready("data/app").reason()).isEqualTo("BucketMissing");

        ground.buckets.add("prices");
        ground.settle();
        assertThat(buckets("app")).containsExactly("shop", "prices");
    }

    private void admitGuest() {
        ground.grant("team", "shop", "prices");
        ground.apply(GUEST, BOTH);
        assertThat(ground.ready(GUEST).reason()).isEqualTo("Active");
    }

    private Stream<String> buckets(String name) {
        return ground.stored(name).rights().stream().map(KVUserSpec.Right::bucket);
    }
}
