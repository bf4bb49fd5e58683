package dev.kvorum.local.api;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.kvorum.local.api.ContainerLogs.Run;
import dev.kvorum.local.json.Json;
import dev.kvorum.local.objects.ApiProblem;
import dev.kvorum.local.objects.Conditions;
import dev.kvorum.local.objects.DeleteOptions;
import dev.kvorum.local.objects.LabelMatch;
import dev.kvorum.local.objects.Meta;
import dev.kvorum.local.objects.Objects;
import dev.kvorum.local.objects.WriteOptions;
import dev.kvorum.local.objects.WriteOptions.Door;
import dev.kvorum.local.resources.ResourceType;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Handles the subresources of pods: logs and evictions. Subresources that need a container runtime, such as exec, are
 * refused.
 */
final class PodDoors {

    private final Objects objects;
    private final ContainerLogs logs;

    PodDoors(Objects objects, ContainerLogs logs) {
        this.objects = objects;
        this.logs = logs;
    }

    Reply handle(Request request, Target target, String door) {
        return switch (door) {
            case "log" -> log(request, target);
            case "eviction" -> evict(request, target);
            case "exec", "attach" ->
                throw ApiProblem.notHere("the local stand-in runs pods as plain processes: kubectl " + door
                        + " works on a real cluster only; use your shell, ./kvorum status shows the pids");
            case "portforward" ->
                throw ApiProblem.notHere("the local stand-in needs no port-forward: each pod has its own loopback"
                        + " address, kubectl get pods -o wide shows it");
            default -> throw ApiProblem.noSuchPath(request.pathText());
        };
    }

    private Reply log(Request request, Target target) {
        refuseTimes(request);
        ObjectNode pod = objects.get(target.type(), target.namespace(), target.name());
        Path path = logFile(request, target, pod);
        String lines = request.parameter("tailLines");
        long tail = lines.isEmpty() ? Long.MAX_VALUE : Long.parseLong(lines);
        LogStream stream = new LogStream(path, tail, () -> request.has("follow") && isStill(target, Meta.uid(pod)));
        return new Reply.Stream("text/plain", stream);
    }

    private static void refuseTimes(Request request) {
        for (String unknown : List.of("sinceSeconds", "sinceTime", "timestamps", "limitBytes", "stream")) {
            String value = request.parameter(unknown);
            if (!value.isEmpty() && !value.equals("false")) {
                throw ApiProblem.badRequest(
                        unknown + ": the local stand-in keeps plain log files without times: leave it out");
            }
        }
    }

    private Path logFile(Request request, Target target, ObjectNode pod) {
        String container = Json.text(pod.at("/spec/containers/0"), "name");
        String asked = request.parameter("container");
        if (!asked.isEmpty() && !asked.equals(container)) {
            throw ApiProblem.badRequest("container " + asked + " is not valid for pod " + target.name());
        }
        Run run = request.has("previous") ? Run.PREVIOUS : Run.PRESENT;
        Optional<Path> file = logs.file(pod, run);
        if (file.isEmpty() && run == Run.PREVIOUS) {
            throw ApiProblem.badRequest(
                    "previous terminated container \"" + container + "\" in pod \"" + target.name() + "\" not found");
        }
        return file.orElseThrow(() -> waiting(container, target));
    }

    private boolean isStill(Target target, String uid) {
        return objects.find(target.type(), target.namespace(), target.name())
                .filter(now -> Meta.uid(now).equals(uid))
                .isPresent();
    }

    private static ApiProblem waiting(String container, Target target) {
        return ApiProblem.badRequest("container \"" + container + "\" in pod \"" + target.name()
                + "\" is waiting to start: kubectl describe pod " + target.name() + " says why");
    }

    /** Evicts a pod, as drains do: deletes it unless a disruption budget forbids that. */
    private Reply evict(Request request, Target target) {
        if (!request.method().equals("POST")) {
            throw ApiProblem.notAllowed(request.method(), "pods/eviction");
        }
        DeleteOptions options = ItemDoor.deleteOptions(request, Json.child(request.bodyObject(), "deleteOptions"));
        objects.store().exclusively(() -> {
            ObjectNode pod = objects.get(target.type(), target.namespace(), target.name());
            spendBudget(pod, target, options.effect());
            return objects.delete(target.type(), target.namespace(), target.name(), options);
        });
        ObjectNode status = Json.object().put("kind", "Status").put("apiVersion", "v1");
        return new Reply.Document(201, status.put("status", "Success"), List.of());
    }

    private void spendBudget(ObjectNode pod, Target target, WriteOptions.Effect effect) {
        ResourceType budgets = objects.types().get("poddisruptionbudgets.policy");
        boolean isReady = Conditions.isTrue(pod, "Ready");
        for (ObjectNode budget : objects.store().list(budgets.qualifiedName(), target.namespace())) {
            JsonNode selector = budget.at("/spec/selector");
            boolean counts = isReady || !mayLeaveBroken(budget);
            if (counts && !Meta.isDeleting(pod) && LabelMatch.matches(selector, pod)) {
                spend(budgets, budget, effect);
            }
        }
    }

    /**
     * Whether a pod that is not ready may be evicted without counting against this PodDisruptionBudget. It may if
     * {@code unhealthyPodEvictionPolicy} is {@code AlwaysAllow}, or while enough other pods are healthy.
     */
    private static boolean mayLeaveBroken(JsonNode budget) {
        int desired = budget.at("/status/desiredHealthy").asInt();
        return Json.text(budget, "spec", "unhealthyPodEvictionPolicy").equals("AlwaysAllow")
                || (desired > 0 && budget.at("/status/currentHealthy").asInt() >= desired);
    }

    private void spend(ResourceType budgets, ObjectNode budget, WriteOptions.Effect effect) {
        int allowed = budget.at("/status/disruptionsAllowed").asInt();
        if (allowed <= 0) {
            throw ApiProblem.tooManyRequests(
                    "Cannot evict pod as it would violate the pod's disruption budget.",
                    "The disruption budget " + Meta.name(budget) + " needs "
                            + budget.at("/status/desiredHealthy").asInt() + " healthy pods and has "
                            + budget.at("/status/currentHealthy").asInt() + " currently");
        }
        if (effect == WriteOptions.Effect.DRY_RUN) {
            return;
        }
        WriteOptions options = WriteOptions.by("eviction").through(Door.STATUS);
        objects.update(budgets, Meta.namespace(budget), Meta.name(budget), options, now -> {
            Json.child(now, "status").put("disruptionsAllowed", allowed - 1);
            return now;
        });
    }
}
