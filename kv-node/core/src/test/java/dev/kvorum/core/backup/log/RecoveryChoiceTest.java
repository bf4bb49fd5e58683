package dev.kvorum.core.backup.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kvorum.core.backup.catalogue.Activity;
import dev.kvorum.core.backup.catalogue.BackupRef;
import dev.kvorum.core.backup.catalogue.Catalogue;
import dev.kvorum.core.backup.catalogue.Contents;
import dev.kvorum.core.backup.catalogue.Heading;
import dev.kvorum.core.backup.catalogue.PointRef;
import dev.kvorum.core.backup.catalogue.RestoreSource;
import dev.kvorum.core.backup.catalogue.Summary;
import dev.kvorum.core.backup.restore.BackupChoice;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** A new cluster gets all the data that the store has of its predecessor, or a refusal that says how to. */
class RecoveryChoiceTest {

    private final Logs lost = new Logs("lost", 0).base().points(3).base().points(3);
    private final String lastBackup = lost.backups.getLast().ref().id();
    private boolean hasChanges = true;
    private List<String> outlived = List.of();

    @Test
    void aDoubtOffersEachClusterWithItsNewestPoint() {
        Logs empty = new Logs("empty", 20_000).base().points(2);

        assertThatThrownBy(() -> find(backup("latest"), lost, empty))
                .hasMessageContainingAll("clusterId: lost", "00:00:08Z", "clusterId: empty", "00:00:23Z")
                .hasMessageNotContaining(lastBackup);
        assertThat(find(cluster("lost"), lost, empty).point()).isEqualTo(new PointRef(8, 8_000));
        assertThatThrownBy(() -> find(cluster("typo"), lost, empty)).hasMessageContaining("clusterId typo");
        assertThatThrownBy(() -> find(cluster("lost"))).hasMessageContaining("clusterId lost");
    }

    @Test
    void anIdLeavesLaterPointsOutOnlyIfThatIsAccepted() {
        assertThatThrownBy(() -> find(backup(lastBackup), lost))
                .hasMessageContainingAll("00:00:08Z", "clusterId: lost", "acceptLoss: true");
        assertThat(find(accepted(lastBackup), lost))
                .isEqualTo(new RestoreSource(new BackupRef("lost", lastBackup), null));
    }

    @Test
    void aPartialBackupIsLoadedOnlyIfThatIsAccepted() {
        var partial = new BackupRef("lost", BackupRef.idAt(9_000, 0));
        var heading = new Heading(partial, "", 9, 9_000, null, List.of(), 22, true);
        lost.backups.add(new Summary(heading, Contents.NONE, 0, List.of(""), "prod"));

        assertThatThrownBy(() -> find(backup(partial.id()), lost)).hasMessageContainingAll("partial", "acceptLoss");
        assertThat(find(accepted(partial.id()), lost).backup()).isEqualTo(partial);
    }

    @Test
    void aChoiceFromAnEarlierDisasterDoesNotPassOverTheSuccessor() {
        Logs first = new Logs("first", 0).base();
        Logs successor = new Logs("next", 20_000, "first").base().points(2);
        String id = first.backups.getLast().ref().id();

        assertThat(find(backup(id), first).point()).isNull();
        assertThatThrownBy(() -> find(backup(id), first, successor)).hasMessageContaining("clusterId: next");
        assertThatThrownBy(() -> find(cluster("first"), first, successor)).hasMessageContaining("clusterId: next");
        var before = new BackupChoice(Catalogue.LATEST, OptionalLong.of(5_000), BackupChoice.IfNone.FAIL);
        assertThatThrownBy(() -> find(before, first, successor)).hasMessageContaining("clusterId: next");
        var at = new BackupChoice(
                Catalogue.LATEST, OptionalLong.empty(), BackupChoice.IfNone.FAIL, OptionalLong.of(1_000), null, false);
        assertThatThrownBy(() -> find(at, first, successor)).hasMessageContaining("clusterId: next");
        assertThat(find(accepted(id), first, successor).backup().clusterId()).isEqualTo("first");
    }

    @Test
    void aDrillIsNoSuccessorOfAClusterWhoseIdleLogWentOn() {
        hasChanges = false;
        Logs drill = new Logs("drill", 20_000, "lost").base();
        lost.points(30);

        assertThatThrownBy(() -> find(backup("latest"), lost, drill))
                .hasMessageContainingAll("clusterId: lost", "clusterId: drill");
    }

    @Test
    void aDrillIsNoSuccessorOfAClusterThatHasSeenIt() {
        Logs drill = new Logs("drill", 20_000, "lost").base();
        assertThat(find(backup("latest"), lost, drill).backup().clusterId()).isEqualTo("drill");

        outlived = List.of("drill");
        assertThatThrownBy(() -> find(backup("latest"), lost, drill)).hasMessageContaining("clusterId: lost");
        assertThat(find(cluster("lost"), lost, drill).point()).isEqualTo(new PointRef(8, 8_000));
    }

    private static BackupChoice cluster(String id) {
        var none = OptionalLong.empty();
        return new BackupChoice(Catalogue.LATEST, none, BackupChoice.IfNone.EMPTY, none, id, false);
    }

    private static BackupChoice accepted(String id) {
        return new BackupChoice(id, OptionalLong.empty(), BackupChoice.IfNone.FAIL, OptionalLong.empty(), null, true);
    }

    private static BackupChoice backup(String id) {
        return new BackupChoice(id, OptionalLong.empty(), BackupChoice.IfNone.FAIL);
    }

    private RestoreSource find(BackupChoice choice, Logs... logs) {
        Map<String, Activity> activities = new TreeMap<>();
        Logs.listing(logs)
                .forEach((cluster, names) -> activities.put(
                        cluster,
                        new Activity(
                                names.getLast().timeMs(), hasChanges, cluster.equals("lost") ? outlived : List.of())));
        return choice.in(new BackupChoice.Listing(Logs.catalogue(logs), Logs.listing(logs), activities), "prod")
                .orElseThrow();
    }
}
