package dev.kvorum.operator.plan.volumes;

import dev.kvorum.operator.desired.NodeConfigMap;
import dev.kvorum.operator.desired.Stamp;
import dev.kvorum.operator.desired.Topology;
import dev.kvorum.operator.desired.ZoneSettings;
import dev.kvorum.operator.observe.ClaimSize;
import dev.kvorum.operator.observe.Observed;
import dev.kvorum.operator.plan.sleep.Sleep;
import dev.kvorum.operator.plan.step.Action;
import dev.kvorum.operator.plan.step.Reason;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetBuilder;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Gives a StatefulSet a claim template of another size, which Kubernetes lets nobody change. It takes four writes:
 *
 * <ol>
 *   <li>Note the StatefulSet in the ConfigMap.
 *   <li>Delete it as an orphan, so that its pods run on.
 *   <li>Create it, as any missing object. It adopts the pods.
 *   <li>Put back what others had added to its pod template, as {@code kubectl rollout restart} does. Otherwise all its
 *       pods would be outdated. None counts as outdated while the note is there.
 * </ol>
 */
public final class Remake {

    /** Ends the last step, even if a webhook keeps the template from becoming what it was. */
    private static final String RESTORED = "kvorum.dev/template-restored";

    /**
     * What is kept of a StatefulSet while it is away.
     *
     * @param mark of the settings from which its pods were made
     */
    record Note(String uid, int nodes, String mark, PodTemplateSpec template) {
        Note {
            Objects.requireNonNull(uid);
            Objects.requireNonNull(mark);
            Objects.requireNonNull(template);
        }
    }

    private Remake() {}

    /** The notes that the ConfigMap should hold, by key. */
    public static SortedMap<String, String> notes(Observed seen, SortedMap<String, ZoneSettings> zoneSettings) {
        var notes = new TreeMap<String, String>();
        zoneSettings.forEach((zone, settings) -> {
            Optional<StatefulSet> live = seen.statefulSet(zone).filter(set -> !set.isMarkedForDeletion());
            live.filter(set -> claimBytes(set) != ClaimSize.parse(settings.volumeSize()))
                    .filter(set -> restoration(seen, set).isEmpty())
                    .map(set -> noteOf(seen, set))
                    .or(() -> stored(seen, zone)
                            .filter(_ -> live.isEmpty()
                                    || restoration(seen, live.get()).isPresent()))
                    .ifPresent(note -> notes.put(NodeConfigMap.FORMER_SET + zone, Serialization.asJson(note)));
        });
        return notes;
    }

    /** The writes that take the place of a repair of this object; empty unless it is being made anew. */
    public static Optional<List<Action>> actions(Observed seen, HasMetadata wanted, HasMetadata live) {
        if (!(wanted instanceof StatefulSet next && live instanceof StatefulSet set)) {
            return Optional.empty();
        }
        Optional<Action> restoration = restoration(seen, set);
        if (restoration.isPresent() || claimBytes(set) == claimBytes(next)) {
            return restoration.map(List::of);
        }
        StatefulSet orphaning = reference(set)
                .editMetadata()
                .withFinalizers("orphan")
                .endMetadata()
                .build();
        String why = "for PVCs of " + ClaimSize.text(claimBytes(next));
        return Optional.of(
                stored(seen, zone(seen, set))
                                .filter(note ->
                                        note.uid().equals(set.getMetadata().getUid()))
                                .isPresent()
                        ? List.of(new Action.Remove(orphaning, Reason.STATEFUL_SET_REMADE, why))
                        : List.of());
    }

    /** The sizes of the StatefulSets that are away. */
    public static Stream<Topology.ZoneSize> away(Observed seen) {
        return seen.formerSets().keySet().stream()
                .filter(zone -> seen.statefulSet(zone).isEmpty())
                .flatMap(zone -> stored(seen, zone).map(note -> new Topology.ZoneSize(zone, note.nodes())).stream());
    }

    /** The size that the operator asked for. If a webhook has changed it, it would do so in a new StatefulSet too. */
    static long claimBytes(StatefulSet set) {
        return Stamp.mutations(set).stream()
                .filter(line -> line.startsWith("spec.volumeClaimTemplates"))
                .findFirst()
                .flatMap(_ -> ZoneSettings.read(set))
                .map(settings -> ClaimSize.parse(settings.volumeSize()))
                .orElseGet(() -> templateBytes(set));
    }

    private static long templateBytes(StatefulSet set) {
        return set.getSpec().getVolumeClaimTemplates().stream()
                .mapToLong(claim -> ClaimSize.of(claim).askedBytes())
                .findFirst()
                .orElse(0);
    }

    /** Nothing is put back if the zone has got other settings meanwhile, because that would undo them. */
    private static Optional<Action> restoration(Observed seen, StatefulSet set) {
        return stored(seen, zone(seen, set))
                .filter(note -> !note.uid().equals(set.getMetadata().getUid())
                        && note.mark().equals(mark(seen, set))
                        && !note.template().equals(set.getSpec().getTemplate())
                        && !set.getMetadata().getAnnotations().containsKey(RESTORED))
                .map(note -> new Action.Restore(reference(set)
                        .editMetadata()
                        .addToAnnotations(RESTORED, "true")
                        .endMetadata()
                        .withNewSpec()
                        .withTemplate(note.template())
                        .endSpec()
                        .build()));
    }

    private static Note noteOf(Observed seen, StatefulSet set) {
        return new Note(
                set.getMetadata().getUid(),
                Sleep.nodesAwake(set),
                mark(seen, set),
                set.getSpec().getTemplate());
    }

    private static Optional<Note> stored(Observed seen, String zone) {
        try {
            return Optional.ofNullable(seen.formerSets().get(zone))
                    .map(json -> Serialization.unmarshal(json, Note.class));
        } catch (RuntimeException editedByHand) {
            return Optional.empty();
        }
    }

    private static String mark(Observed seen, StatefulSet set) {
        return ZoneSettings.read(set)
                .map(settings -> settings.mark(zone(seen, set)))
                .orElse("");
    }

    private static String zone(Observed seen, StatefulSet set) {
        return set.getMetadata().getName().substring(seen.cluster().name().length() + 1);
    }

    private static StatefulSetBuilder reference(StatefulSet set) {
        return new StatefulSetBuilder()
                .withNewMetadata()
                .withNamespace(set.getMetadata().getNamespace())
                .withName(set.getMetadata().getName())
                .withUid(set.getMetadata().getUid())
                .endMetadata();
    }
}
