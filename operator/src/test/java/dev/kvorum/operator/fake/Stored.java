package dev.kvorum.operator.fake;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import org.jspecify.annotations.Nullable;

/**
 * One version of an object in the fake API server. Its JSON never changes, so readers can share one Java object, as
 * those of an informer's cache do. Converting it for each of them would take a third of the tests' time.
 */
final class Stored {

    private static final KubernetesSerialization JSON = new KubernetesSerialization();

    private final ObjectNode json;
    private @Nullable HasMetadata shared;

    Stored(ObjectNode json) {
        this.json = json;
    }

    static ObjectNode jsonOf(HasMetadata object) {
        return JSON.convertValue(object, ObjectNode.class);
    }

    ObjectNode json() {
        return json;
    }

    /** An object that the caller may change. */
    <T extends HasMetadata> T copy(Class<T> type) {
        return JSON.convertValue(json, type);
    }

    /** An object that nobody may change. */
    <T extends HasMetadata> T shared(Class<T> type) {
        if (shared == null) {
            shared = copy(type);
        }
        return type.cast(shared);
    }
}
