package dev.kvorum.operator.node;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import dev.kvorum.crds.user.KVUserSpec;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A user as a node knows it ({@code GET /admin/v1/users}).
 *
 * @param revision grows with each change
 * @param owner as in the {@link UserDocument}; empty or null for a user that was made without one
 */
@JsonIgnoreProperties(ignoreUnknown = true)
public record UserReport(
        String name,
        long revision,
        @Nullable String owner,
        List<KVUserSpec.Right> rights,
        @Nullable String certificateName) {

    public UserReport {
        rights = List.copyOf(Objects.requireNonNullElse(rights, List.of()));
    }
}
