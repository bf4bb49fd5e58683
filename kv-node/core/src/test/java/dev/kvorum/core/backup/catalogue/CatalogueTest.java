package dev.kvorum.core.backup.catalogue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Which backup is restored, built on and deleted. A backup is known here by the second at which it began. */
class CatalogueTest {

    private final List<Summary> backups = new ArrayList<>();
    private final List<Catalogue.Unreadable> unreadable = new ArrayList<>();

    @Test
    void aPartialBackupIsFoundOnlyByItsId() {
        Summary whole = add("a", 1, 0);
        Summary partial = add(new Heading(ref("a", 2), "", 9, 2_000, null, List.of(), 11, true));

        assertThat(catalogue().find("latest")).isEqualTo(whole);
        assertThat(catalogue().parent("a", 3_000, 10_000, "")).contains(whole);
        assertThat(catalogue().find(partial.ref().id())).isEqualTo(partial);
        assertThat(catalogue().expired("a", 99_000, 1)).containsExactly(partial.ref());
    }

    @Test
    void aBackupFromAClockThatWasAYearAheadDoesNotStayTheLatest() {
        add("a", 31_536_000, 0);
        assertThat(catalogue().parent("a", 5_000, 10_000, "")).isEmpty();

        assertThat(add("a", 5, 0)).isEqualTo(catalogue().find("latest"));
    }

    @Test
    void latestFollowsDescentAndRefusesStrangers() {
        Summary first = add("a", 1, 0);
        assertThat(add("b", 2, 0, "a")).isEqualTo(catalogue().find("latest"));
        add("empty", 3, 0);

        assertThatThrownBy(() -> catalogue().find("latest")).hasMessageContaining("do not descend");
        assertThat(catalogue().before(2_000)).isEqualTo(first);
        assertThatThrownBy(() -> catalogue().before(1_000)).hasMessageContaining("no completed backup");
    }

    @Test
    void aDamagedManifestIsNeitherSkippedNorDeleted() {
        unreadable.add(new Catalogue.Unreadable(ref("a", 2), BackupFailure.Code.FILE_DAMAGED, "flipped"));
        assertThat(catalogue().isEmpty()).isFalse();
        Summary older = add("a", 1, 0);

        assertThatThrownBy(() -> catalogue().find("latest")).hasMessage("flipped");
        assertThat(catalogue().before(2_000)).isEqualTo(older);
        assertThat(add("a", 3, 0)).isEqualTo(catalogue().find("latest"));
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
        backups.add(new Summary(heading, Contents.NONE, 0, List.of("")));
        return backups.getLast();
    }

    private static BackupRef ref(String cluster, long second) {
        return new BackupRef(cluster, BackupRef.idAt(second * 1_000, 7));
    }
}
