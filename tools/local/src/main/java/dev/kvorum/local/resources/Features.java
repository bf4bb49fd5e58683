package dev.kvorum.local.resources;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Optional features of a resource type.
 *
 * @param status whether the status is a subresource
 * @param scale the fields that hold the number of replicas; null if the type cannot be scaled
 * @param columns what {@code kubectl get} prints, for custom resources; built-in kinds have their own tables
 */
public record Features(Status status, @Nullable ScalePaths scale, List<PrinterColumn> columns) {

    /**
     * Whether the status is a subresource. If so, writes to the object ignore its status, and writes to the status
     * ignore everything else.
     */
    public enum Status {
        NONE,
        SUBRESOURCE
    }

    /**
     * JSON paths of the fields that hold the number of replicas, as in a CustomResourceDefinition. The path of the
     * selector may be null.
     */
    public record ScalePaths(
            String specReplicas,
            String statusReplicas,
            @Nullable String labelSelector) {}

    /**
     * One entry of {@code additionalPrinterColumns}: a column that {@code kubectl get} prints for a custom resource.
     */
    public record PrinterColumn(String name, String type, String format, int priority, String jsonPath) {}

    static final Features PLAIN = new Features(Status.NONE, null, List.of());
    static final Features WITH_STATUS = new Features(Status.SUBRESOURCE, null, List.of());
    static final Features STATEFUL_SET = new Features(
            Status.SUBRESOURCE, new ScalePaths(".spec.replicas", ".status.replicas", ".spec.selector"), List.of());
}
