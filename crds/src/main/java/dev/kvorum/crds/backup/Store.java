package dev.kvorum.crds.backup;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Where backups are kept, and with which keys they are encrypted. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@ValidationRule(value = "has(self.s3) != has(self.claimName)", message = BackupRules.ONE_PLACE)
public record Store(
        @JsonPropertyDescription(
                "An Amazon S3 or S3-compatible bucket. Set either credentialsSecret or workloadIdentity.")
        @Nullable
        S3 s3,

        @JsonPropertyDescription("A ReadWriteMany PVC that all nodes mount. Changing it restarts them.")
        @Size(min = 1, max = 253)
        @Pattern(BackupRules.OBJECT)
        @Nullable
        String claimName,

        @JsonPropertyDescription("The directory in the bucket or volume. Defaults to NAMESPACE/NAME.")
        @Size(min = 1, max = 256)
        @Pattern(BackupRules.PREFIX)
        @Nullable
        String prefix,

        @JsonPropertyDescription("Secret that encrypts backups: 32 random bytes under"
                + " the name current, and older keys under other names.")
        @Size(min = 1, max = 253)
        @Pattern(BackupRules.OBJECT)
        @Nullable
        String encryptionSecret) {

    /** The names of the Secrets that the store needs. */
    public Stream<String> secrets() {
        Stream<String> ofServer = s3 == null
                ? Stream.empty()
                : Stream.concat(Stream.ofNullable(s3.credentialsSecret()), Stream.ofNullable(s3.caSecret()));
        return Stream.concat(ofServer, Stream.ofNullable(encryptionSecret));
    }

    /** A bucket, and how nodes log in to it. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    @ValidationRule(value = "has(self.credentialsSecret) != self.workloadIdentity", message = BackupRules.ONE_LOGIN)
    public record S3(
            @JsonPropertyDescription("Name of the bucket, which must exist.")
            @Required
            @Size(min = 3, max = 63)
            @Pattern(BackupRules.WORD)
            String bucket,

            @JsonPropertyDescription("Region of the bucket.")
            @Default(REGION)
            @Size(min = 1, max = 63)
            @Pattern(BackupRules.WORD)
            String region,

            @JsonPropertyDescription("URL of the server, without a path. Defaults to Amazon S3 in the region.")
            @Size(max = 256)
            @Pattern(BackupRules.ENDPOINT)
            @Nullable
            String endpoint,

            @JsonPropertyDescription("Puts the bucket name in the URL path instead of the host name.") @Default("false")
            Boolean pathStyle,

            @JsonPropertyDescription("Secret whose ca.crt verifies the server. Defaults to the public CAs.")
            @Size(min = 1, max = 253)
            @Pattern(BackupRules.OBJECT)
            @Nullable
            String caSecret,

            @JsonPropertyDescription("Secret with AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY.")
            @Size(min = 1, max = 253)
            @Pattern(BackupRules.OBJECT)
            @Nullable
            String credentialsSecret,

            @JsonPropertyDescription(
                    "Authenticates with the pod's workload identity, that of the ServiceAccount `CLUSTER-nodes`."
                            + " Switching it on or off restarts the nodes.")
            @Default("false")
            Boolean workloadIdentity) {

        private static final String REGION = "us-east-1";

        public S3 {
            region = Objects.requireNonNullElse(region, REGION);
            pathStyle = Objects.requireNonNullElse(pathStyle, false);
            workloadIdentity = Objects.requireNonNullElse(workloadIdentity, false);
        }
    }
}
