package dev.kvorum.local.objects;

import com.fasterxml.jackson.databind.JsonNode;
import dev.kvorum.local.json.Json;
import org.jspecify.annotations.Nullable;

/**
 * The options of a deletion.
 *
 * @param graceSeconds for pods; null means the grace period in the pod's spec
 * @param propagation what happens to the objects that the deleted object owns
 * @param uid the object is deleted only if it has this uid; null accepts any
 * @param resourceVersion the object is deleted only if it is at this version; null accepts any
 * @param effect whether the deletion is only a dry run
 */
public record DeleteOptions(
        @Nullable Integer graceSeconds,
        Propagation propagation,
        @Nullable String uid,
        @Nullable String resourceVersion,
        WriteOptions.Effect effect) {

    /** The values of {@code propagationPolicy}, which says what happens to owned objects. */
    public enum Propagation {
        BACKGROUND,
        FOREGROUND,
        ORPHAN
    }

    /** The default options for a deletion: background propagation, no preconditions, and a pod's own grace period. */
    public static DeleteOptions plain() {
        return new DeleteOptions(null, Propagation.BACKGROUND, null, null, WriteOptions.Effect.STORED);
    }

    /** Options for a deletion without a grace period, if the object still has this uid. */
    public static DeleteOptions now(String uid) {
        return new DeleteOptions(0, Propagation.BACKGROUND, uid, null, WriteOptions.Effect.STORED);
    }

    /** Reads the {@code DeleteOptions} that a client sent. */
    public static DeleteOptions of(JsonNode body) {
        JsonNode grace = body.path("gracePeriodSeconds");
        return new DeleteOptions(
                grace.isNumber() ? Integer.valueOf(grace.asInt()) : null,
                propagation(Json.text(body, "propagationPolicy"), body.path("orphanDependents")),
                Json.textOrNull(body, "preconditions", "uid"),
                Json.textOrNull(body, "preconditions", "resourceVersion"),
                body.path("dryRun").isEmpty() ? WriteOptions.Effect.STORED : WriteOptions.Effect.DRY_RUN);
    }

    private static Propagation propagation(String policy, JsonNode orphanDependents) {
        return switch (policy) {
            case "Foreground" -> Propagation.FOREGROUND;
            case "Orphan" -> Propagation.ORPHAN;
            case "Background" -> Propagation.BACKGROUND;
            case "" -> orphanDependents.asBoolean() ? Propagation.ORPHAN : Propagation.BACKGROUND;
            default ->
                throw ApiProblem.badRequest(
                        "propagationPolicy: " + policy + " is none of Foreground, Background, Orphan");
        };
    }
}
