package dev.kvorum.backup.store;

import dev.kvorum.core.backup.catalogue.BackupFailure;
import dev.kvorum.core.backup.catalogue.BackupFailure.Code;
import dev.kvorum.core.node.scan.Listing;
import dev.kvorum.keys.backup.Place;
import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Response;
import software.amazon.awssdk.services.s3.model.NoSuchKeyException;
import software.amazon.awssdk.services.s3.model.PutObjectRequest;

/** A store in an S3 bucket. It uses only what all compatible servers have: no conditional PUT, no bulk delete. */
final class S3Store implements BackupStore {

    /** From this size on, the SDK lets the server refuse an upload before its body is sent. */
    private static final int EXPECT_BYTES = 1 << 20;

    private final S3Client client;
    private final String bucket;
    private final String prefix;
    private final Duration patience;
    private final boolean hasWorkloadIdentity;

    private S3Store(Place.S3 place, String prefix, Map<String, String> environment, Duration patience) {
        this.client = S3Clients.of(place, environment, patience);
        this.bucket = place.bucket();
        this.prefix = prefix.isEmpty() ? "" : prefix + "/";
        this.patience = patience;
        this.hasWorkloadIdentity = place.credentials() == null;
    }

    static BackupStore open(Place.S3 place, String prefix, Map<String, String> environment, Duration patience) {
        try {
            return new S3Store(place, prefix, environment, patience);
        } catch (RuntimeException refused) {
            throw new BackupFailure(Code.STORE_MISCONFIGURED, "cannot use s3://" + place.bucket() + ": " + refused);
        }
    }

    @Override
    public void put(String name, long sizeBytes, Body body) throws IOException {
        // A socket has no time-out for writing.
        Duration limit = patience.multipliedBy(2).plusMillis(sizeBytes / Download.LEAST_BYTES_PER_MS);
        PutObjectRequest request = PutObjectRequest.builder()
                .bucket(bucket)
                .key(prefix + name)
                .contentMD5(md5(body))
                .overrideConfiguration(call -> call.apiCallTimeout(limit))
                .build();
        List<InputStream> opened = new ArrayList<>();
        try {
            client.putObject(
                    request,
                    RequestBody.fromContentProvider(() -> reopen(body, opened), sizeBytes, "application/octet-stream"));
        } catch (RuntimeException failure) {
            throw sizeBytes >= EXPECT_BYTES ? explained(name, sizeBytes, failure) : failure("write", name, failure);
        } finally {
            for (InputStream each : opened) {
                each.close();
            }
        }
    }

    /**
     * Java's URL connection drops the body of an early refusal, and the whole answer if the server hangs up during an
     * upload. So a file of one byte asks for the error code.
     */
    private BackupFailure explained(String name, long sizeBytes, RuntimeException failure) throws IOException {
        BackupFailure seen = failure("write", name, failure);
        String limits =
                "the store takes one byte, but not " + sizeBytes + "; check its free space, quota and size limits";
        if (S3Failures.isUnexplained(failure)) {
            // A workload identity may have renewed expired credentials for the probe, so the upload deserves a retry.
            Code code = hasWorkloadIdentity ? Code.STORE_UNAVAILABLE : Code.STORE_FULL;
            return probe(name).orElseGet(() -> new BackupFailure(code, "cannot write " + url(name) + ": " + limits));
        }
        if (failure instanceof AwsServiceException || seen.code() != Code.STORE_UNAVAILABLE) {
            return seen;
        }
        return probe(name)
                .map(refused -> refused.code() == seen.code() ? seen : refused)
                .orElseGet(() -> new BackupFailure(seen.code(), seen.message() + "; " + limits));
    }

    /** Empty if the store takes the probe, which is later deleted with the other files of failed attempts. */
    private Optional<BackupFailure> probe(String name) throws IOException {
        try {
            put(name + ".probe", 1, () -> new ByteArrayInputStream(new byte[1]));
            return Optional.empty();
        } catch (BackupFailure refused) {
            return Optional.of(refused);
        }
    }

    private static InputStream reopen(Body body, List<InputStream> opened) {
        try {
            opened.add(new BufferedInputStream(body.open(), 64 << 10));
            return opened.getLast();
        } catch (IOException unread) {
            throw new UncheckedIOException(unread);
        }
    }

    private static String md5(Body body) throws IOException {
        try (InputStream in = body.open()) {
            MessageDigest digest = MessageDigest.getInstance("MD5");
            in.transferTo(new DigestOutputStream(OutputStream.nullOutputStream(), digest));
            return Base64.getEncoder().encodeToString(digest.digest());
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java has MD5", e);
        }
    }

    @Override
    public Optional<InputStream> get(String name) {
        try {
            var answer = client.getObject(request -> request.bucket(bucket).key(prefix + name));
            long sizeBytes = Objects.requireNonNullElse(answer.response().contentLength(), 0L);
            return Optional.of(new Download(answer, sizeBytes, patience, broken -> failure("read", name, broken)));
        } catch (NoSuchKeyException missing) {
            return Optional.empty();
        } catch (RuntimeException failure) {
            throw failure("read", name, failure);
        }
    }

    @Override
    public Listing list(String directory) {
        var listing = new Listing();
        String below = prefix + directory;
        Set<String> tokens = new HashSet<>();
        try {
            for (ListObjectsV2Response page : client.listObjectsV2Paginator(
                    request -> request.bucket(bucket).prefix(below).delimiter("/"))) {
                requireWhole(page, tokens);
                page.contents()
                        .forEach(file -> listing.fileSizes().put(file.key().substring(below.length()), file.size()));
                page.commonPrefixes()
                        .forEach(each -> listing.directories()
                                .add(each.prefix().substring(below.length()).replace("/", "")));
            }
            return listing;
        } catch (RuntimeException failure) {
            throw failure("list", directory, failure);
        }
    }

    /** To the SDK, the 200 of any web server is an empty listing, on which a cluster might start without its data. */
    private static void requireWhole(ListObjectsV2Response page, Set<String> tokens) {
        String next = Objects.requireNonNullElse(page.nextContinuationToken(), "");
        boolean isCutOff = Boolean.TRUE.equals(page.isTruncated()) && next.isEmpty();
        if (page.name() == null || isCutOff || !tokens.add(next)) {
            throw new IllegalStateException("the answer is no whole listing of a bucket");
        }
    }

    @Override
    public void delete(String name) {
        try {
            client.deleteObject(request -> request.bucket(bucket).key(prefix + name));
        } catch (NoSuchKeyException gone) {
            // Some servers say so, though AWS does not.
        } catch (RuntimeException failure) {
            throw failure("delete", name, failure);
        }
    }

    private BackupFailure failure(String verb, String name, Exception failure) {
        String work = verb + " " + url(name);
        return hasWorkloadIdentity ? S3Failures.ofWorkload(work, failure) : S3Failures.of(work, failure);
    }

    private String url(String name) {
        return "s3://" + bucket + "/" + prefix + name;
    }

    @Override
    public void close() {
        client.close();
    }
}
