package dev.kvorum.operator.reconcile;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.javaoperatorsdk.operator.processing.event.source.filter.OnUpdateFilter;
import java.util.Objects;

/**
 * Lets a change of a KVCluster's spec or annotations trigger a pass, but not one of its status. The Java Operator SDK's
 * own filter ignores annotations.
 */
public final class UserEdits implements OnUpdateFilter<HasMetadata> {

    @Override
    public boolean accept(HasMetadata changed, HasMetadata former) {
        return !Objects.equals(
                        changed.getMetadata().getGeneration(),
                        former.getMetadata().getGeneration())
                || !Objects.equals(
                        changed.getMetadata().getUid(), former.getMetadata().getUid())
                || !Objects.equals(
                        changed.getMetadata().getAnnotations(),
                        former.getMetadata().getAnnotations());
    }
}
