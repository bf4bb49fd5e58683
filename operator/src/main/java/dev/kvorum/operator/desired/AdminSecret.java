package dev.kvorum.operator.desired;

import dev.kvorum.keys.Pem;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Map;
import java.util.TreeMap;

/**
 * The Secret with what a caller of the nodes' admin API needs. The token is random, made when the Secret is created,
 * and never rewritten. Its {@code ca.crt} follows the peer keys.
 */
public final class AdminSecret {

    /** Key under which the Secret holds the token. */
    public static final String TOKEN = "token";

    private AdminSecret() {}

    /** The content of the Secret with these keys, given its present content. Both are in Base64. */
    public static Map<String, String> content(Map<String, String> present, KeySet keys) {
        byte[] bundle = Pem.text(keys.peerCertificates()).getBytes(StandardCharsets.US_ASCII);
        var content = new TreeMap<>(present);
        content.put(ClusterSecrets.CA_BUNDLE, Base64.getEncoder().encodeToString(bundle));
        return content;
    }
}
