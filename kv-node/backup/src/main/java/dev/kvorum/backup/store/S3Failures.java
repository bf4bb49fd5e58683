package dev.kvorum.backup.store;

import dev.kvorum.core.backup.catalogue.BackupFailure;
import dev.kvorum.core.backup.catalogue.BackupFailure.Code;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.nio.file.FileSystemException;
import java.security.cert.CertificateException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.core.exception.AbortedException;
import software.amazon.awssdk.core.exception.ApiCallTimeoutException;
import software.amazon.awssdk.core.exception.SdkServiceException;

/** Names the cause of a failed call to S3. Of an answer it quotes only the code, since its text may hold a token. */
final class S3Failures {

    private S3Failures() {}

    /** @param work such as {@code read s3://bucket/file} */
    static BackupFailure of(String work, Exception failure) {
        if (failure instanceof AwsServiceException answer) {
            String word = word(answer);
            if (word.matches("(?i).*(ObjectLock|Retention|Immutable).*")) {
                return new BackupFailure(
                        Code.STORE_DENIED,
                        "cannot " + work + ": the bucket's retention lock forbids it; make the lock shorter than keep"
                                + " (it answers " + answer.statusCode() + " " + word + ")");
            }
            Code code = ofAnswer(answer.statusCode(), word);
            return told(code, work, ("it answers " + answer.statusCode() + " " + word).strip());
        }
        List<Throwable> causes = causes(failure);
        if (causes.getLast() instanceof BackupFailure ofIdentity) {
            return new BackupFailure(ofIdentity.code(), "cannot " + work + ": " + ofIdentity.message());
        }
        Code code = causes.stream()
                .map(S3Failures::ofCause)
                .filter(each -> each != Code.STORE_UNAVAILABLE)
                .findFirst()
                .orElse(Code.STORE_UNAVAILABLE);
        return told(code, work, causes.getLast().toString());
    }

    /**
     * Like {@link #of}, for a pod with a workload identity. While its source fails, the SDK goes on signing with the
     * last credentials, so their expiry means an outage and not a lack of permissions.
     */
    static BackupFailure ofWorkload(String work, Exception failure) {
        return failure instanceof AwsServiceException answer && word(answer).equals("ExpiredToken")
                ? new BackupFailure(
                        Code.STORE_UNAVAILABLE,
                        "cannot " + work + ": the pod's credentials have expired, and were not renewed; check that the"
                                + " nodes reach STS or the Pod Identity agent, and that the role still exists")
                : of(work, failure);
    }

    /** The failure of the service that gives a pod its credentials. */
    static BackupFailure ofIdentity(String source, Exception failure) {
        String lack = source + " gives no credentials; check ";
        List<Throwable> causes = causes(failure);
        for (Throwable cause : causes) {
            if (cause instanceof SdkServiceException answer) {
                String word = answer instanceof AwsServiceException named ? word(named) : "";
                String detail = (" (it answers " + answer.statusCode() + " " + word).stripTrailing() + ")";
                return answer.statusCode() >= 500
                                || answer.isThrottlingException()
                                || word.equals("IDPCommunicationError")
                        ? new BackupFailure(Code.STORE_UNAVAILABLE, lack + "its health" + detail)
                        : new BackupFailure(Code.STORE_DENIED, lack + "the role and its trust policy" + detail);
            }
        }
        Throwable root = causes.getLast();
        return root instanceof IOException && !(root instanceof FileSystemException)
                ? new BackupFailure(Code.STORE_UNAVAILABLE, lack + "that the nodes may reach it (" + root + ")")
                : new BackupFailure(Code.STORE_MISCONFIGURED, lack + "the pod's role and token file (" + root + ")");
    }

    /** Whether the store has refused a request, and only the missing error code could tell why. */
    static boolean isUnexplained(Exception failure) {
        return failure instanceof AwsServiceException answer
                && (answer.statusCode() == 400 || answer.statusCode() == 403)
                && word(answer).isEmpty();
    }

    private static List<Throwable> causes(Exception failure) {
        return Stream.<Throwable>iterate(failure, Objects::nonNull, Throwable::getCause)
                .limit(10)
                .toList();
    }

    private static String word(AwsServiceException answer) {
        String word = answer.awsErrorDetails() == null
                ? null
                : answer.awsErrorDetails().errorCode();
        return word != null && word.matches("[\\w.]{1,64}") ? word : "";
    }

    private static Code ofAnswer(int status, String word) {
        if (status == 507 || word.matches(".*(Quota|StorageFull).*")) {
            return Code.STORE_FULL;
        }
        if (status == 401 || status == 403 || word.matches(".*(Token|AccessKey|Signature).*")) {
            return Code.STORE_DENIED;
        }
        if (status == 408 || status == 429 || word.equals("RequestTimeout")) {
            return Code.STORE_SLOW;
        }
        if (status >= 500 || word.matches("BadDigest|IncompleteBody|OperationAborted")) {
            return Code.STORE_UNAVAILABLE;
        }
        return status == 404 ? Code.STORE_MISSING : Code.STORE_MISCONFIGURED;
    }

    private static Code ofCause(Throwable cause) {
        return switch (cause) {
            case SocketTimeoutException _, ApiCallTimeoutException _ -> Code.STORE_SLOW;
            case CertificateException _ -> Code.STORE_MISCONFIGURED;
            case AbortedException _ -> Code.CANCELLED;
            case Throwable _ ->
                String.valueOf(cause.getMessage()).startsWith("Unable to load credentials")
                        ? Code.STORE_DENIED
                        : Code.STORE_UNAVAILABLE;
        };
    }

    private static BackupFailure told(Code code, String work, String detail) {
        String cause = Map.of(
                        Code.STORE_DENIED, "the store refuses the credentials",
                        Code.STORE_MISSING, "the bucket does not exist",
                        Code.STORE_FULL, "the store is full",
                        Code.STORE_SLOW, "the store is too slow",
                        Code.STORE_MISCONFIGURED, "check the store's endpoint, region and CA",
                        Code.CANCELLED, "the work was cancelled")
                .getOrDefault(code, "the store is unavailable");
        return new BackupFailure(code, "cannot " + work + ": " + cause + " (" + detail + ")");
    }
}
