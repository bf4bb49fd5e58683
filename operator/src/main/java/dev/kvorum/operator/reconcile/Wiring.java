package dev.kvorum.operator.reconcile;

import dev.kvorum.operator.act.Actor;
import dev.kvorum.operator.act.Announcer;
import dev.kvorum.operator.config.OperatorSettings;
import dev.kvorum.operator.desired.Blueprint;
import dev.kvorum.operator.desired.Users;
import dev.kvorum.operator.observe.Observer;
import dev.kvorum.operator.plan.Planner;
import dev.kvorum.operator.plan.Site;
import dev.kvorum.operator.plan.keys.Lifetimes;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import io.javaoperatorsdk.operator.Operator;
import io.javaoperatorsdk.operator.api.config.ConfigurationServiceOverrider;
import io.javaoperatorsdk.operator.api.config.InformerStoppedHandler;
import io.quarkiverse.operatorsdk.runtime.QuarkusConfigurationService;
import io.quarkiverse.operatorsdk.runtime.api.ConfigurationServiceCustomizer;
import io.quarkus.arc.Unremovable;
import io.quarkus.runtime.Quarkus;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Singleton;
import java.time.InstantSource;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/** Builds the {@link ClusterLoop} from its parts, and configures the Java Operator SDK. */
@Singleton
public class Wiring {

    private static final Logger LOG = Logger.getLogger(Wiring.class);
    private static final int FAILED = 1;

    @Produces
    @Singleton
    ClusterLoop loop(Observer observer, Actor actor, Announcer announcer, OperatorSettings settings) {
        var site = new Site(
                settings.nodeImage(),
                settings.nodeArchitecture().orElse(null),
                settings.assignedUsers() ? Users.ASSIGNED : Users.OURS,
                new Blueprint.Site(settings.namespace(), settings.adminPort()),
                new Lifetimes(settings.certificateLife(), settings.caOverlap()));
        return new ClusterLoop(observer, new Planner(site), actor, announcer, InstantSource.system());
    }

    /**
     * Replaces the SDK's {@code Operator} bean that the Quarkus extension would make. At shutdown that bean is stopped
     * twice at the same time, by Quarkus and by a shutdown hook of its own. If the hook is faster, the stop by Quarkus
     * throws, the rest of the shutdown is skipped, and the Lease is not released.
     */
    @Produces
    @Singleton
    Operator operator(QuarkusConfigurationService configuration, KVClusterReconciler reconciler) {
        Operator operator = new Operator(configuration);
        operator.register(reconciler);
        return operator;
    }

    /** Configures the Java Operator SDK at start. The Quarkus extension would fix these settings at build time. */
    @Produces
    @Singleton
    ConfigurationServiceCustomizer customizer() {
        return () -> Wiring::configure;
    }

    /**
     * If an informer may not list or watch its resource, it keeps trying. The operator then runs but is not ready, says
     * which permission it lacks, and goes on once the permission is granted.
     */
    public static void configure(ConfigurationServiceOverrider overrider) {
        overrider.withStopOnInformerErrorDuringStartup(false);
    }

    /**
     * Tells the Java Operator SDK what to do when an informer stops. The Quarkus extension takes this handler only from
     * a bean. Without the handler an informer would stop unnoticed.
     */
    @Produces
    @Singleton
    @Unremovable
    InformerStoppedHandler informerStoppedHandler() {
        return Wiring::onInformerStopped;
    }

    /**
     * Ends the process, so that Kubernetes restarts the operator. An informer that stopped because it could not read an
     * object never starts again, and the operator would miss all further changes.
     */
    private static void onInformerStopped(SharedIndexInformer<?> informer, @Nullable Throwable cause) {
        if (cause != null) {
            LOG.errorf("watch on %s failed; exiting to restart: %s", informer, cause);
            Quarkus.asyncExit(FAILED);
        }
    }
}
