package dev.kvorum.server.http;

import dev.kvorum.core.access.Access;
import dev.kvorum.core.access.User;
import dev.kvorum.core.request.ClientReply.Failed;
import dev.kvorum.core.request.ErrorCode;
import dev.kvorum.server.door.BucketName;
import dev.kvorum.server.door.CurrentRing;
import dev.kvorum.server.json.Problem;
import dev.kvorum.server.value.Target;
import dev.kvorum.server.web.Principal;
import dev.kvorum.server.web.Refused;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;

/**
 * What one request may do in one bucket. Handlers get their bucket only from here, so none can skip the check of
 * rights. That check comes first, so a user does not learn which other buckets exist.
 */
record Permit(Principal principal, HttpRoute route, CurrentRing founded, BucketName named) {

    /** The name to which permissions refer. */
    String bucketName() {
        return named.bucket();
    }

    /** The key in its bucket, if the principal has the route's right on it. */
    Target target(byte[] key) {
        checkKey(key);
        require(access(), key);
        return new Target(bucket(), key, allows(Access.READ, key));
    }

    /** The permit for an operation within a batch, which needs what its own route needs. */
    Permit as(HttpRoute single) {
        return new Permit(principal, single, founded, named);
    }

    /** The bucket, if the principal has any right on it. */
    CurrentRing.Bucket anyPart() {
        User user = principal.user();
        if (user != null && !user.rights().hasAnyOn(bucketName())) {
            throw principal.forbidden(bucketName(), "may not use bucket " + bucketName());
        }
        return bucket();
    }

    void require(Access access, byte[] key) {
        if (!allows(access, key)) {
            throw forbidden(access, "this key");
        }
    }

    /**
     * The part of a bucket on which a principal has a right.
     *
     * @param prefixes at least one, in order; each key of the part begins with exactly one
     */
    record Part(CurrentRing.Bucket bucket, List<byte[]> prefixes) {}

    /** Those keys with this prefix on which the principal has the route's right. Refuses if there can be none. */
    Part part(byte[] prefix) {
        User user = principal.user();
        if (user == null || allows(access(), prefix)) {
            return new Part(bucket(), List.of(prefix));
        }
        List<byte[]> longer = user.rights().prefixes(access(), bucketName()).stream()
                .filter(each -> Arrays.mismatch(each, prefix) == prefix.length)
                .toList();
        if (longer.isEmpty()) {
            throw forbidden(access(), prefix.length == 0 ? "any key" : "any key with this prefix");
        }
        return new Part(bucket(), longer);
    }

    /** The bucket, if the principal has the route's right on every key with this prefix. */
    CurrentRing.Bucket whole(byte[] prefix) {
        if (!allows(access(), prefix)) {
            throw forbidden(access(), "all of these keys");
        }
        return bucket();
    }

    boolean allows(Access access, byte[] key) {
        User user = principal.user();
        return user == null || user.rights().allows(access, bucketName(), key);
    }

    /** Refuses a key whose length the cluster does not allow. */
    void checkKey(byte[] key) {
        Failed refusal = founded.keyLimit().refusal(key.length);
        if (refusal != null) {
            throw new Refused(Problem.of(refusal));
        }
    }

    void checkPrefix(byte[] prefix) {
        int maxBytes = founded.keyLimit().maxBytes();
        if (prefix.length > maxBytes) {
            throw Refused.badRequest("parameter prefix is longer than any key; use at most " + maxBytes + " bytes");
        }
    }

    private Access access() {
        return Objects.requireNonNull(route.access(), "a route that touches keys must declare a right");
    }

    private Refused forbidden(Access access, String what) {
        return principal.forbidden(
                bucketName(), "may not " + access.word() + " " + what + " in bucket " + bucketName());
    }

    private CurrentRing.Bucket bucket() {
        CurrentRing.Bucket bucket = founded.bucket(named);
        if (bucket == null) {
            throw new Refused(Problem.of(
                    404,
                    ErrorCode.BUCKET_UNKNOWN.word(),
                    "there is no bucket \"" + named + "\"; " + named.remedy("GET /v1/buckets lists them")));
        }
        if (founded.isPrivate(bucket.number()) && principal.knownUser() == null) {
            throw principal.loginNeeded(
                    bucketName(), "bucket " + bucketName() + " was created for a user; send that user's password");
        }
        return bucket;
    }
}
