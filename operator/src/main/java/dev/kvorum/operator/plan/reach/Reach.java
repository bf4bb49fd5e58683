package dev.kvorum.operator.plan.reach;

import dev.kvorum.operator.desired.Blueprint;
import dev.kvorum.operator.desired.ClientService;
import dev.kvorum.operator.desired.ClusterObjects;
import dev.kvorum.operator.desired.Doors;
import dev.kvorum.operator.desired.Memo;
import dev.kvorum.operator.desired.NodeNetworkPolicy;
import dev.kvorum.operator.desired.monitor.Monitor;
import dev.kvorum.operator.desired.monitor.ServiceMonitor;
import dev.kvorum.operator.observe.MonitorLookup;
import dev.kvorum.operator.observe.Observed;
import dev.kvorum.operator.plan.keys.ExternalAccess;
import dev.kvorum.operator.plan.spec.ClientPolicy;
import dev.kvorum.operator.plan.step.Action;
import dev.kvorum.operator.plan.step.ConditionType;
import dev.kvorum.operator.plan.step.Finding;
import dev.kvorum.operator.plan.step.Reason;
import dev.kvorum.operator.plan.step.Step;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The objects of {@code spec.external} and {@code spec.monitoring.serviceMonitor}, which come and go. */
public final class Reach {

    private static final String UNWANTED = "the spec no longer asks for it";
    private static final Memo<Blueprint, List<HasMetadata>> OBJECTS = new Memo<>(ClusterObjects::of);

    private Reach() {}

    /** The objects that every cluster has, and those of these that are to exist now. */
    public static List<HasMetadata> objects(Observed seen, Blueprint blueprint) {
        var objects = new ArrayList<>(OBJECTS.get(blueprint));
        if (keepsHttpRouting(seen)) {
            objects.replaceAll(object -> object instanceof Service
                            && object.getMetadata()
                                    .getName()
                                    .equals(seen.cluster().clientService())
                    ? ClientService.of(blueprint, "")
                    : object);
        }
        new ExternalAccess(seen).granted().ifPresent(external -> {
            objects.replaceAll(object ->
                    object instanceof NetworkPolicy ? NodeNetworkPolicy.admitting(blueprint, external) : object);
            objects.add(ClientService.external(blueprint, external));
        });
        if (seen.spec().monitoring().serviceMonitor()) {
            objects.add(Monitor.service(blueprint));
            if (metricsService(seen).isPresent() && MonitorLookup.obstacle(seen).isEmpty()) {
                objects.add(wantsTls(seen) ? Monitor.overTls(seen.cluster()) : Monitor.plain(seen.cluster()));
            }
        }
        return objects;
    }

    /**
     * A mesh routes and authorizes plaintext requests to a port {@code http} without {@code appProtocol}, as operators
     * up to 0.3.0 made it. Users may rely on that for as long as plaintext is allowed.
     */
    private static boolean keepsHttpRouting(Observed seen) {
        return !ClientPolicy.of(seen).requiresTls()
                && seen.ownService(seen.cluster().clientService()).stream()
                        .flatMap(service -> service.getSpec().getPorts().stream())
                        .anyMatch(
                                port -> Doors.HTTP.portName().equals(port.getName()) && port.getAppProtocol() == null);
    }

    public static Step withdraw(Observed seen) {
        var removals = new ArrayList<Action.Remove>();
        var access = new ExternalAccess(seen);
        if (access.granted().isEmpty()) {
            String why = access.obstacle().orElse(UNWANTED);
            access.service().ifPresent(service -> removals.add(new Action.Remove(service, Reason.REMOVED, why)));
        }
        if (!seen.spec().monitoring().serviceMonitor()) {
            seen.objects().stream()
                    .filter(object ->
                            object instanceof ServiceMonitor && seen.cluster().owns(object))
                    .findFirst()
                    .or(() -> metricsService(seen))
                    .ifPresent(object -> removals.add(new Action.Remove(object, Reason.REMOVED, UNWANTED)));
        }
        removals.removeIf(removal -> removal.object().isMarkedForDeletion());
        return Step.proceed("withdraw Services", removals);
    }

    public static List<Finding> findings(Observed seen) {
        Optional<Finding> external = new ExternalAccess(seen)
                .obstacle()
                .map(why -> new Finding(
                        ConditionType.UPDATE_AVAILABLE,
                        Reason.EXTERNAL_WAITS,
                        "spec.external is not usable yet: " + why));
        Optional<Finding> monitor = MonitorLookup.obstacle(seen)
                .map(why -> new Finding(
                        ConditionType.UPDATE_AVAILABLE,
                        Reason.NO_SERVICE_MONITOR,
                        "cannot create the ServiceMonitor: " + why));
        return Stream.concat(external.stream(), monitor.stream()).toList();
    }

    private static Optional<Service> metricsService(Observed seen) {
        return seen.ownService(seen.cluster().metricsService());
    }

    /** Until the nodes use a peer key, some may be too old for TLS. */
    private static boolean wantsTls(Observed seen) {
        return ClientPolicy.of(seen).requiresTls() && seen.keys().usesPeerKey();
    }
}
