package dev.kvorum.backup.store;

import dev.kvorum.keys.backup.AccessKey;
import dev.kvorum.keys.backup.Place;
import java.io.IOException;
import java.net.URI;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.auth.credentials.AwsSessionCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.awscore.defaultsmode.DefaultsMode;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.core.checksums.ResponseChecksumValidation;
import software.amazon.awssdk.core.retry.RetryMode;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.profiles.ProfileFile;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.S3ClientBuilder;

/** Sets the AWS SDK up, without the host's profiles, and without the checksums and chunks that other servers refuse. */
final class S3Clients {

    private S3Clients() {}

    static S3Client of(Place.S3 place, Map<String, String> environment, Duration patience) {
        S3ClientBuilder client = S3Client.builder()
                .region(Region.of(place.region()))
                .defaultsMode(DefaultsMode.STANDARD)
                .credentialsProvider(credentials(place.credentials(), environment))
                .httpClientBuilder(http(place.cas(), patience))
                .requestChecksumCalculation(RequestChecksumCalculation.WHEN_REQUIRED)
                .responseChecksumValidation(ResponseChecksumValidation.WHEN_REQUIRED)
                .serviceConfiguration(s3 -> s3.chunkedEncodingEnabled(false).pathStyleAccessEnabled(place.pathStyle()))
                .overrideConfiguration(calls -> calls.retryStrategy(RetryMode.STANDARD)
                        .apiCallTimeout(patience.multipliedBy(2))
                        .defaultProfileFile(ProfileFile.aggregator().build()));
        Optional.ofNullable(place.endpoint()).map(URI::create).ifPresent(client::endpointOverride);
        return client.build();
    }

    private static AwsCredentialsProvider credentials(@Nullable AccessKey key, Map<String, String> environment) {
        if (key == null) {
            return WorkloadIdentity.ofThisProcess(environment);
        }
        return StaticCredentialsProvider.create(
                key.sessionToken() == null
                        ? AwsBasicCredentials.create(key.id(), key.secret())
                        : AwsSessionCredentials.create(key.id(), key.secret(), key.sessionToken()));
    }

    private static UrlConnectionHttpClient.Builder http(List<X509Certificate> cas, Duration patience) {
        var http = UrlConnectionHttpClient.builder().connectionTimeout(patience).socketTimeout(patience);
        return cas.isEmpty() ? http : http.tlsTrustManagersProvider(() -> trusting(cas));
    }

    private static TrustManager[] trusting(List<X509Certificate> cas) {
        try {
            KeyStore trusted = KeyStore.getInstance(KeyStore.getDefaultType());
            trusted.load(null, null);
            for (X509Certificate ca : cas) {
                trusted.setCertificateEntry("ca-" + trusted.size(), ca);
            }
            var factory = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            factory.init(trusted);
            return factory.getTrustManagers();
        } catch (GeneralSecurityException | IOException e) {
            throw new IllegalStateException("every Java can trust certificates that it has read", e);
        }
    }
}
