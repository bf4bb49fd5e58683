package dev.kvorum.backup.store;

import dev.kvorum.core.backup.catalogue.BackupFailure;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.auth.credentials.ContainerCredentialsProvider;
import software.amazon.awssdk.auth.credentials.DefaultCredentialsProvider;
import software.amazon.awssdk.auth.credentials.WebIdentityTokenFileCredentialsProvider;
import software.amazon.awssdk.core.SdkSystemSetting;
import software.amazon.awssdk.identity.spi.AwsCredentialsIdentity;
import software.amazon.awssdk.utils.SdkAutoCloseable;

/**
 * The one source of credentials that the pod was given. The SDK's default chain would skip it during an outage, sign
 * with the host's instance role from then on, and bury the cause among those of all other sources.
 */
record WorkloadIdentity(String source, AwsCredentialsProvider provider)
        implements AwsCredentialsProvider, SdkAutoCloseable {
    static AwsCredentialsProvider ofThisProcess(Map<String, String> environment) {
        boolean hasKey = isSet(SdkSystemSetting.AWS_ACCESS_KEY_ID) && isSet(SdkSystemSetting.AWS_SECRET_ACCESS_KEY);
        if (!hasKey && isSet(SdkSystemSetting.AWS_WEB_IDENTITY_TOKEN_FILE)) {
            return new WorkloadIdentity("STS", WebIdentityTokenFileCredentialsProvider.create());
        }
        if (!hasKey
                && (isSet(SdkSystemSetting.AWS_CONTAINER_CREDENTIALS_FULL_URI)
                        || isSet(SdkSystemSetting.AWS_CONTAINER_CREDENTIALS_RELATIVE_URI))) {
            return new WorkloadIdentity(
                    "the Pod Identity agent",
                    ContainerCredentialsProvider.builder().build());
        }
        boolean isPod = environment.containsKey("KUBERNETES_SERVICE_HOST");
        if (isPod && !hasKey && !"false".equalsIgnoreCase(environment.get("AWS_EC2_METADATA_DISABLED"))) {
            return () -> {
                throw new BackupFailure(
                        BackupFailure.Code.STORE_MISCONFIGURED,
                        "this pod was given no workload identity. Give its ServiceAccount CLUSTER-nodes a Pod Identity"
                                + " association or a role annotation, and run kvorum restart, because only new pods"
                                + " get it. To use the host's role, set"
                                + " AWS_EC2_METADATA_DISABLED=false in spec.pod.env");
            };
        }
        return DefaultCredentialsProvider.builder().build();
    }

    private static boolean isSet(SdkSystemSetting setting) {
        return setting.getStringValue().filter(text -> !text.isBlank()).isPresent();
    }

    @Override
    public AwsCredentials resolveCredentials() {
        try {
            return provider.resolveCredentials();
        } catch (RuntimeException failure) {
            throw S3Failures.ofIdentity(source, failure);
        }
    }

    /** The SDK calls this when the store has rejected the credentials, so that the retry gets new ones. */
    @Override
    public CompletableFuture<Void> invalidate(AwsCredentialsIdentity rejected) {
        return provider.invalidate(rejected);
    }

    @Override
    public void close() {
        if (provider instanceof SdkAutoCloseable open) {
            open.close();
        }
    }
}
