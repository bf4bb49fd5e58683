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
        @JsonPropertyDescription("A bucket of Amazon S3, or of a server that speaks its protocol.") @Nullable
        S3 s3,

        @JsonPropertyDescription(
                "A PersistentVolumeClaim that all nodes mount (ReadWriteMany). A change restarts them.")
        @Size(min = 1, max = 253)
        @Pattern(BackupRules.OBJECT)
        @Nullable
        String claimName,

        @JsonPropertyDescription("The directory in the bucket or volume, such as prod/demo. Absent: NAMESPACE/NAME.")
        @Size(min = 1, max = 256)
        @Pattern(BackupRules.PREFIX)
        @Nullable
        String prefix,

        @JsonPropertyDescription("Secret with 32 random bytes under current, and former keys under other names."
                + " Absent: no encryption.")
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

            @JsonPropertyDescription("URL of the server, without a path. Absent: Amazon's for the region.")
            @Size(max = 256)
            @Pattern(BackupRules.ENDPOINT)
            @Nullable
            String endpoint,

            @JsonPropertyDescription("Whether the bucket is named in the path, not in the host name.") @Default("false")
            Boolean pathStyle,

            @JsonPropertyDescription("Secret whose ca.crt verifies the server. Absent: the public CAs.")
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
                    "Whether nodes log in with their pod's identity; see pod.serviceAccountAnnotations.")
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
