package dev.kvorum.sim.plant;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Checks that the tests of module {@code core} find planted bugs. It runs these tests, which the build has
 * compiled before this module, on patched copies of the code.
 */
@Tag("patched")
@Tag("long")
class CoreChecksTest {

    /**
     * The planted bugs in the code with which a node stores, answers and reports the authority's decisions.
     * {@code AuthoritySimTest} must find these. The other bugs of the authority are in the rules for applying a
     * command, and {@code RulesPropertyTest} must find those.
     */
    private static final List<String> OF_THE_MACHINE = List.of(
            "authority.ADOPTED_BEFORE_STORED",
            "authority.ANSWERED_BEFORE_COMMITTED",
            "authority.REPORTED_BEFORE_SETTLED",
            "authority.INDEX_AHEAD_OF_STATE");

    /** These bugs need whole nodes, so only the simulator finds them. */
    private static final List<String> OF_THE_NODE = List.of(
            "authority.GREETING_WITHOUT_WITNESS",
            "authority.NEW_VOLUME_UNDER_OLD_ROWS",
            "authority.RETIREMENT_IGNORED");

    /** The seeds of {@code RulesPropertyTest} that last found the bugs for which a search from 0 takes seconds. */
    private static final Map<String, Long> LAST_FOUND_BY = Map.of(
            "authority.FORGOTTEN_APPLIED_AGAIN", 157L,
            "authority.OLD_COPY_ACCEPTED", 27L,
            "authority.OLD_COPY_COUNTS", 57L);

    static List<String> ofAuthority() {
        return Patch.namesIn("authority").stream()
                .filter(bug -> !OF_THE_NODE.contains(bug))
                .toList();
    }

    static List<String> ofMembership() {
        return Patch.namesIn("membership");
    }

    /** The bugs of agreement by slot hash that need a rarer coincidence than simulated runs bring about. */
    static List<String> ofHashes() {
        return Patch.namesIn("hashes");
    }

    @ParameterizedTest
    @MethodSource("ofHashes")
    void theTestsOfAgreementFindEachBug(String bug) {
        assertThat(core(bug).call("dev.kvorum.core.replication.AgreementTest", "findsABug"))
                .as(bug)
                .isEqualTo(true);
    }

    @ParameterizedTest
    @MethodSource("ofAuthority")
    void theLawsOfTheAuthorityFindEachBug(String bug) {
        String tests = "dev.kvorum.core.authority.";
        Object isFound = OF_THE_MACHINE.contains(bug)
                ? core(bug).call(tests + "AuthoritySimTest", "findsABug")
                : core(bug).call(tests + "rules.RulesPropertyTest", "findsABug", LAST_FOUND_BY.getOrDefault(bug, 0L));
        assertThat(isFound).as(bug).isEqualTo(true);
    }

    @ParameterizedTest
    @MethodSource("ofMembership")
    void theChecksOfMembershipFindEachBug(String bug) {
        assertThat(core(bug).call("dev.kvorum.core.membership.MembershipSimTest", "findsABug"))
                .as(bug)
                .isEqualTo(true);
    }

    /** Ordered links tell a former leader of its successor before a sweep can pass, so no seed has found this one. */
    @Test
    void theTestsOfLateWritesFindALeaderThatSkipsItsHorizon() {
        String test = "dev.kvorum.core.leader.LateWritesTest";

        assertThat(core().call(test, "findsABug")).isEqualTo(false);
        assertThat(core("horizon.OWN_COPY_SKIPS_HORIZON").call(test, "findsABug"))
                .isEqualTo(true);
    }

    /** Simulated clients rewrite a key before a point shows either of these. */
    @Test
    void theTestsOfLateRecordsFindEachBug() {
        String test = "dev.kvorum.core.leader.LateRecordsTest";

        assertThat(core().call(test, "findsABug")).isEqualTo(false);
        assertThat(Patch.namesIn("records"))
                .hasSize(2)
                .allMatch(bug -> core(bug).call(test, "findsABug").equals(true));
    }

    @Test
    void slowNodesBuryFewerOfTheOthersWithLocalHealthThanWithout() {
        String test = "dev.kvorum.core.membership.MembershipTimesSimTest";
        Mutant unchanged = core();
        Mutant swim = core("membership.COUNTS_ITS_OWN_PAUSES", "membership.BELIEVES_DEATH_AT_ONCE");
        long[] whole = (long[]) unchanged.call(test, "harmWithLifeguard");
        unchanged.call(test, "harmWithoutLifeguard", "without local health and long suspicions");
        long[] plain = (long[]) swim.call(test, "harmWithoutLifeguard", "plain SWIM");
        assertThat(plain[0]).as("the pauses hurt at all").isPositive();
        assertThat(whole[0] * 10).as("deaths").isLessThanOrEqualTo(plain[0]);
        assertThat(whole[1] * 10).as("suspicions").isLessThanOrEqualTo(plain[1]);
    }

    private static Mutant core(String... bugs) {
        return Mutant.of(bugs).including(Checkout.CORE.resolve("target/test-classes"));
    }
}
