package dev.kvorum.operator.node;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.kvorum.crds.user.KVUserSpec;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The body of {@code PUT /admin/v1/users/{name}}.
 *
 * @param owner the mark by which the operator knows its own users
 * @param overlapMs how long the former password counts
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record UserDocument(
        String owner,
        String defaultBucket,
        List<KVUserSpec.Right> rights,
        KVUserSpec.Admin admin,
        @Nullable Integer requestsPerSecondPerNode,
        @Nullable String certificateName,
        String password,
        long overlapMs) {

    @Override
    public String toString() {
        return "the user of " + owner;
    }
}
