package dev.kvorum.operator.plan.keys;

import dev.kvorum.crds.spec.External;
import dev.kvorum.crds.spec.ServiceSettings;
import dev.kvorum.crds.status.KVClusterStatus;
import dev.kvorum.keys.Policy;
import dev.kvorum.operator.desired.Doors;
import dev.kvorum.operator.desired.KeySet;
import dev.kvorum.operator.node.NodeReport;
import dev.kvorum.operator.observe.Observed;
import dev.kvorum.operator.observe.PodSeen;
import dev.kvorum.operator.plan.spec.ClientPolicy;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceStatus;
import java.net.InetAddress;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Decides whether the Service for clients outside Kubernetes may exist, and which address the nodes announce for it.
 *
 * <p>The Service is made once every member has said that it is closed. It is removed as soon as a node is known to be
 * open, but not for a silent one, because a new load balancer would have another address.
 */
public record ExternalAccess(Observed seen) {

    private static final Integer IP_ADDRESS = 7;

    /** {@code spec.external}, if its Service is to exist now. */
    public Optional<External> granted() {
        return asked().filter(_ -> open().isEmpty() && (service().isPresent() || haveAllAnswered()));
    }

    /** The Service, also while Kubernetes is taking its load balancer down. */
    public Optional<Service> service() {
        return seen.ownService(seen.cluster().externalService());
    }

    /** Host and port of this door for the status; empty until clients can use them. */
    public Optional<String> published(Doors door) {
        return address(door).filter(_ -> obstacle().isEmpty()).map(Policy.External::toString);
    }

    /** What keeps clients from using {@code spec.external}; empty if nothing does, or the spec has none. */
    public Optional<String> obstacle() {
        ClientPolicy policy = ClientPolicy.of(seen);
        if (!policy.requiresTls() || policy.anonymous()) {
            return asked().map(_ -> "set spec.security to {tls: Required, anonymous: false}");
        }
        if (granted().isEmpty()) {
            String late = String.join(", ", open().isEmpty() ? Delivery.silent(seen) : open());
            return asked().map(_ -> "not every node has confirmed that it requires TLS and authentication"
                    + (late.isEmpty() ? "" : ": " + late));
        }
        return address(Doors.RESP)
                .map(this::unannounced)
                .orElseGet(() -> Optional.of("Service " + seen.cluster().externalService()
                        + " has no address yet; see its events, or set spec.external.host"));
    }

    /** What clients dial, and the certificate must name. */
    Optional<String> host() {
        return asked().flatMap(external ->
                Optional.ofNullable(external.host()).filter(External::isHost).or(this::balancer));
    }

    Optional<Policy.External> address(Doors door) {
        return granted()
                .flatMap(external -> port(external, door))
                .flatMap(port -> host().map(host -> new Policy.External(host, port)));
    }

    private Optional<External> asked() {
        return Optional.ofNullable(seen.spec().external());
    }

    private List<String> open() {
        return seen.pods().stream()
                .filter(pod -> pod.answer().lacksKeys()
                        || pod.answer()
                                .heard()
                                .map(NodeReport::keys)
                                .filter(keys -> keys.anonymous() || keys.acceptsPlainClients())
                                .isPresent())
                .map(PodSeen::name)
                .toList();
    }

    /** A node that is closed but has other keys than the stored ones may be about to load an open policy. */
    private boolean haveAllAnswered() {
        return Delivery.isComplete(seen)
                && seen.pods().stream()
                        .allMatch(pod -> !pod.ready() || pod.answer().heard().isPresent());
    }

    private Optional<String> balancer() {
        return service().map(Service::getStatus).map(ServiceStatus::getLoadBalancer).stream()
                .flatMap(balancer -> balancer.getIngress().stream())
                .flatMap(ingress ->
                        Stream.concat(Stream.ofNullable(ingress.getHostname()), Stream.ofNullable(ingress.getIp())))
                .map(host -> host.toLowerCase(Locale.ROOT))
                .filter(External::isHost)
                .findFirst();
    }

    private Optional<Integer> port(External external, Doors door) {
        return service().stream()
                .flatMap(service -> service.getSpec().getPorts().stream())
                .filter(port -> door.portName().equals(port.getName()))
                .findFirst()
                .map(port -> external.type() == ServiceSettings.Type.NODE_PORT ? port.getNodePort() : port.getPort());
    }

    private Optional<String> unannounced(Policy.External address) {
        Optional<KeySet> stored =
                seen.keys().stored().filter(set -> address.equals(set.policy().external()));
        if (stored.isEmpty() || !(wasPublished(address) || Delivery.isComplete(seen))) {
            return Optional.of("not every node announces " + address + " yet");
        }
        return stored.map(set -> set.keys().doors())
                .filter(doors -> !names(doors.leaf(), address.host()))
                .map(_ -> "the server certificate does not name " + address.host()
                        + "; add that to the one in spec.security.certificateSecret");
    }

    /** The status keeps an address while later keys are on their way, or a node is down. */
    private boolean wasPublished(Policy.External address) {
        return Optional.ofNullable(seen.status())
                .map(KVClusterStatus::endpoints)
                .filter(endpoints -> address.toString().equals(endpoints.externalResp()))
                .isPresent();
    }

    private static boolean names(X509Certificate leaf, String host) {
        try {
            if (!host.matches("[0-9.]+|.*:.*")) {
                return UserSecrets.covers(UserSecrets.dnsNames(leaf), host);
            }
            String spelled = InetAddress.ofLiteral(host).getHostAddress();
            return Stream.ofNullable(leaf.getSubjectAlternativeNames())
                    .flatMap(Collection::stream)
                    .anyMatch(name -> IP_ADDRESS.equals(name.getFirst()) && spelled.equals(name.get(1)));
        } catch (CertificateParsingException e) {
            return false;
        }
    }
}
