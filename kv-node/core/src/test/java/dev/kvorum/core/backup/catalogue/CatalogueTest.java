package dev.kvorum.core.backup.catalogue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kvorum.core.backup.restore.BackupChoice;
import dev.kvorum.core.ring.Bootstrap;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

/**
 * Which backup is restored, built on and deleted. A backup is known here by the second at which it began, and the
 * cluster with the id {@code prod-1} has the name {@code prod}.
 */
class CatalogueTest {

    private final List<Summary> backups = new ArrayList<>();
    private final List<Catalogue.Unreadable> unreadable = new ArrayList<>();

    @Test
    void aPartialBackupIsFoundOnlyByItsId() {
        Summary whole = add("a", 1, 0);
        Summary partial = add(new Heading(ref("a", 2), "", 9, 2_000, null, List.of(), 11, true));

        assertThat(latestFor("")).isEqualTo(whole);
        assertThat(catalogue().parent("a", 3_000, 10_000, "")).contains(whole);
        assertThat(catalogue().find(partial.ref().id())).isEqualTo(partial);
        assertThat(catalogue().expired("a", 99_000, 1)).containsExactly(partial.ref());
    }

    @Test
    void aBackupFromAClockThatWasAYearAheadDoesNotStayTheLatest() {
        add("a", 31_536_000, 0);
        assertThat(catalogue().parent("a", 5_000, 10_000, "")).isEmpty();

        assertThat(add("a", 5, 0)).isEqualTo(latestFor(""));
    }

    @Test
    void theLateManifestOfACancelledBackupDoesNotPassForTheNewest() {
        Summary completed = add(new Heading(ref("a", 1), "", 1, 2_900, null, List.of(), 11, false));
        Summary cancelled = add(new Heading(ref("a", 2), "", 1, 2_000, null, List.of(), 11, false));

        assertThat(latestFor("")).isEqualTo(completed);
        assertThat(catalogue().expired("a", 99_000, 1)).containsExactly(cancelled.ref());
    }

    @Test
    void latestFollowsDescentAndRefusesStrangers() {
        Summary first = add("a", 1, 0);
        assertThat(add("b", 2, 0, "a")).isEqualTo(latestFor(""));
        add("empty", 3, 0);

        assertThatThrownBy(() -> latestFor("")).hasMessageContaining("several clusters");
        assertThat(catalogue().latestFor("", OptionalLong.of(2_000))).isEqualTo(first);
        assertThatThrownBy(() -> catalogue().latestFor("", OptionalLong.of(1_000)))
                .hasMessageContaining("no completed backup");
    }

    @Test
    void aDamagedManifestIsNeitherSkippedNorDeleted() {
        unreadable.add(new Catalogue.Unreadable(ref("a", 2), BackupFailure.Code.FILE_DAMAGED, "flipped"));
        assertThat(catalogue().isEmpty()).isFalse();
        Summary older = add("a", 1, 0);

        assertThatThrownBy(() -> latestFor("")).hasMessage("flipped");
        assertThat(catalogue().latestFor("", OptionalLong.of(2_000))).isEqualTo(older);
        assertThat(add("a", 3, 0)).isEqualTo(latestFor(""));
        assertThat(catalogue().expired("a", 99_000, 1)).isEmpty();
    }

    @Test
    void ageAnotherKeyOrAGapEndAChain() {
        add("a", 1, 0);
        Summary last = add("a", 5, 1);

        assertThat(catalogue().parent("a", 10_999, 10_000, "")).contains(last);
        assertThat(catalogue().parent("a", 11_000, 10_000, "")).isEmpty();
        assertThat(catalogue().parent("a", 6_000, 10_000, "key")).isEmpty();
        assertThat(catalogue().parent("b", 6_000, 10_000, "")).isEmpty();
        add("a", 7, 6);
        assertThat(catalogue().parent("a", 8_000, 10_000, "")).isEmpty();
    }

    @Test
    void ownChainsExpireWholeButNeverTheLastUnbrokenOne() {
        add("other", 1, 0);
        add("a", 1, 0);
        add("a", 5, 1);
        add("a", 6, 0);
        add("a", 8, 7);

        assertThat(catalogue().expired("a", 9_000, 4_000)).isEmpty();
        assertThat(new Catalogue(backups, unreadable, List.of(ref("a", 9), ref("other", 9))).expired("a", 99_000, 1))
                .containsExactly(ref("a", 5), ref("a", 1), ref("a", 9));
    }

    @Test
    void aClusterIdCannotLeaveItsDirectory() {
        assertThat(new BackupRef("../$=", "x").manifest()).isEqualTo("=2e=2e=2f=24=3d/x/manifest.json");
        assertThat(BackupRef.clusterOf("=2e=2e=2f=24=3d")).contains("../$=");
        assertThat(BackupRef.clusterOf("lost+found")).isEmpty();
    }

    @Test
    void aRunningClusterTakesItsOwnBackupsThenThoseOfItsAncestorsUpToTheFork() {
        Summary oldest = add("a", 1, 0);
        Summary origin = add("b", 2, 0, "a");
        Summary afterTheFork = add("b", 9, 0, "a");
        add("another", 5, 0);
        unreadable.add(new Catalogue.Unreadable(ref("another", 10), BackupFailure.Code.FILE_DAMAGED, "flipped"));
        var line = new Lineage(
                "c", new Bootstrap.Origin(List.of("a", "b"), origin.ref().id(), List.of(), List.of(), 3_000));
        assertThat(line.find(catalogue(), "latest")).isEqualTo(origin);

        Summary own = add("c", 5, 0, "a", "b");
        add("copy", 6, 0, "a", "b", "c");

        assertThat(line.find(catalogue(), "latest")).isEqualTo(own);
        assertThat(line.find(catalogue(), own.ref().id())).isEqualTo(own);
        assertThat(line.find(catalogue(), afterTheFork.ref().id())).isEqualTo(afterTheFork);
        assertThat(line.latest(catalogue(), OptionalLong.of(7_000))).isEqualTo(own);
        assertThat(line.latest(catalogue(), OptionalLong.of(2_000))).isEqualTo(oldest);
        assertThatThrownBy(() -> new Lineage("new", null).find(catalogue(), "latest"))
                .hasMessageContainingAll("name its id", own.ref().id());
    }

    @Test
    void withTheScopeOfThePrefixAnotherClustersBackupsCountUnlessThatIsAmbiguous() {
        var staging = new Lineage("staging", null, Lineage.Scope.PREFIX);
        Summary older = add("a", 1, 0);
        Summary newer = add("b", 3, 0, "a");
        assertThat(staging.find(catalogue(), "latest")).isEqualTo(newer);
        assertThat(staging.latest(catalogue(), OptionalLong.of(2_000))).isEqualTo(older);

        unreadable.add(new Catalogue.Unreadable(ref("b", 4), BackupFailure.Code.FILE_DAMAGED, "flipped"));
        assertThatThrownBy(() -> staging.find(catalogue(), "latest")).hasMessageContaining("flipped");
        add("stranger", 6, 0);
        assertThatThrownBy(() -> staging.find(catalogue(), "latest")).hasMessageContaining("name its id");
        Summary own = add("staging", 5, 0);
        assertThat(staging.find(catalogue(), "latest")).isEqualTo(own);
    }

    @Test
    void aNewClusterNeverTakesACopyForItsPredecessor() {
        add("prod-1", 1, 0);
        add("staging-1", 2, 0, "prod-1");
        assertThatThrownBy(() -> latestFor("prod"))
                .hasMessageContainingAll("clusterId: prod-1", "clusterId: staging-1");

        Summary production = add("prod-1", 3, 0);
        Summary staging = add("staging-1", 4, 0, "prod-1");

        assertThat(latestFor("prod")).isEqualTo(production);
        assertThat(latestFor("staging")).isEqualTo(staging);
        assertThatThrownBy(() -> latestFor("rescue")).hasMessageContaining("several clusters");
    }

    @Test
    void clustersWithoutNamesThatRanSideBySideNeedAnId() {
        add("a", 1, 0);
        add("b", 2, 0, "a");
        add("a", 3, 0);

        assertThatThrownBy(() -> latestFor("prod")).hasMessageContaining("several clusters");
    }

    @Test
    void aClusterThatBeganEmptyByMistakeHidesNoData() {
        Summary real = add("prod-1", 1, 0);
        add("prod-blank", 2, 0);
        assertThat(latestFor("prod")).isEqualTo(real);

        add("prod-2", 3, 0);
        assertThatThrownBy(() -> latestFor("prod"))
                .hasMessageContaining("clusterId: " + real.ref().clusterId());
        assertThat(add("prod-3", 4, 0, "prod-1")).isEqualTo(latestFor("prod"));

        add("stranger-blank", 5, 0);
        assertThatThrownBy(() -> latestFor("stranger")).hasMessageContaining("several clusters");
    }

    @Test
    void aNewClusterWhosePredecessorHasNoBackupEarlyEnoughTakesOnlyThatOfAnAncestor() {
        Summary ancestor = add("former-1", 1, 0);
        add("prod-1", 9, 0, "former-1");
        assertThat(catalogue().latestFor("prod", OptionalLong.of(5_000))).isEqualTo(ancestor);

        backups.remove(ancestor);
        for (String copy : List.of("staging-1", "nameless")) {
            Summary other = add(copy, 2, 0, "former-1", "prod-1");
            assertThatThrownBy(() -> catalogue().latestFor("prod", OptionalLong.of(5_000)))
                    .hasMessageContainingAll(
                            "several clusters", "clusterId: " + other.ref().clusterId());
            backups.remove(other);
        }
    }

    @Test
    void aPredecessorWithOnlyPartialBackupsIsNotPassedOverForAStranger() {
        add(new Heading(ref("prod-1", 1), "", 1, 1_000, null, List.of(), 11, true));
        add("staging-1", 2, 0);

        assertThatThrownBy(() -> latestFor("prod")).hasMessageContaining("add its clusterId");
    }

    @Test
    void aStrangerWithoutANameStandsInOnlyForAClusterThatWasAlwaysEmpty() {
        Summary nameless = add("nameless", 2, 0);
        add("prod-blank", 8, 0);
        assertThat(catalogue().latestFor("prod", OptionalLong.of(5_000))).isEqualTo(nameless);

        add("prod-1", 9, 0);

        assertThatThrownBy(() -> catalogue().latestFor("prod", OptionalLong.of(5_000)))
                .hasMessageContaining("add its clusterId");
    }

    @Test
    void anUnreadableManifestOfAClusterWithAnotherNameBlocksNoBootstrap() {
        add("staging-1", 1, 0);
        Summary own = add("prod-1", 2, 0);
        unreadable.add(new Catalogue.Unreadable(ref("staging-1", 3), BackupFailure.Code.NEWER_FORMAT, "newer"));
        assertThat(latestFor("prod")).isEqualTo(own);
        assertThatThrownBy(() -> latestFor("staging")).hasMessage("newer");

        unreadable.add(new Catalogue.Unreadable(ref("unknown", 4), BackupFailure.Code.FILE_DAMAGED, "flipped"));
        assertThatThrownBy(() -> latestFor("prod")).hasMessage("flipped");
    }

    @Test
    void aClusterWithoutAnyReadableManifestMayBeThePredecessor() {
        unreadable.add(new Catalogue.Unreadable(ref("prod-1", 1), BackupFailure.Code.NEWER_FORMAT, "newer"));
        Summary staging = add("staging-1", 2, 0);

        assertThatThrownBy(() -> latestFor("prod")).hasMessage("newer");
        assertThat(latestFor("staging")).isEqualTo(staging);
    }

    @Test
    void anIdThatTwoClustersHaveDrawnMeansTheBackupOfTheOwnName() {
        add("dev-1", 1, 0);
        Summary own = add("prod-1", 1, 0);
        var choice = new BackupChoice(own.ref().id(), OptionalLong.empty(), BackupChoice.IfNone.FAIL);

        assertThat(choice.in(new BackupChoice.Listing(catalogue()), "prod"))
                .contains(new RestoreSource(own.ref(), null));
    }

    private Summary latestFor(String name) {
        return catalogue().latestFor(name, OptionalLong.empty());
    }

    private Catalogue catalogue() {
        return new Catalogue(backups.reversed(), unreadable, List.of());
    }

    private Summary add(String cluster, long second, long parent, String... ancestors) {
        return add(new Heading(
                ref(cluster, second),
                "",
                backups.size(),
                second * 1_000,
                parent == 0 ? null : ref(cluster, parent).id(),
                List.of(ancestors),
                11,
                false));
    }

    private Summary add(Heading heading) {
        backups.add(new Summary(
                heading,
                new Contents(heading.ref().clusterId().endsWith("-blank") ? 0 : 1, 0, 0, 0),
                0,
                List.of(""),
                heading.ref().clusterId().replaceFirst("-?[^-]*$", "")));
        return backups.getLast();
    }

    private static BackupRef ref(String cluster, long second) {
        return new BackupRef(cluster, BackupRef.idAt(second * 1_000, 7));
    }
}
