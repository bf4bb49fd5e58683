package dev.kvorum.server.value;

import dev.kvorum.core.request.Condition;
import dev.kvorum.server.web.Refused;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A strong entity tag: the digest of a key's stored object as 16 hex digits in quotes. It is equal on all replicas. */
public final class Etag {

    private static final Pattern FORM = Pattern.compile("\"[0-9a-f]{16}\"");
    private static final Pattern LIST = Pattern.compile("\\s*,\\s*");
    private static final Pattern ANY_TAG = Pattern.compile("(?:W/)?(\"[^\"]*\")\\s*(?:,[\\s,]*|$)");
    private static final HexFormat HEX = HexFormat.of();

    /** Stands for a valid tag that no node has issued. Like any stale tag, it equals a digest once in 2^64 times. */
    private static final long FOREIGN = 0;

    private Etag() {}

    public static String of(long digest) {
        return '"' + HEX.toHexDigits(digest) + '"';
    }

    /**
     * The digests in an {@code If-Match} header. Weak tags are accepted, because a proxy that compresses an answer
     * makes the tag weak, and it still names the same version.
     */
    public static List<Long> digests(String header) {
        List<Long> digests = new ArrayList<>();
        Matcher next = ANY_TAG.matcher(header);
        do {
            if (!next.lookingAt()) {
                throw Refused.badRequest(
                        "If-Match is " + header + "; use * or ETags exactly as they were received, in quotes");
            }
            String tag = next.group(1);
            digests.add(FORM.matcher(tag).matches() ? HexFormat.fromHexDigitsToLong(tag, 1, 17) : FOREIGN);
            next.region(next.end(), header.length());
        } while (next.regionStart() < header.length());
        return digests;
    }

    /**
     * Whether an {@code If-None-Match} header names this digest; weak tags compare like strong ones, as RFC 9110 says.
     */
    public static boolean isNamedIn(String header, long digest) {
        String tag = of(digest);
        return LIST.splitAsStream(header.strip())
                .anyMatch(named -> named.equals("*") || named.equals(tag) || named.equals("W/" + tag));
    }

    /** The condition for one ETag or {@code *}; {@code what} names the field in an error message. */
    public static Condition condition(String text, String what) {
        if (text.strip().equals("*")) {
            return new Condition.Present();
        }
        if (!ANY_TAG.matcher(text.strip()).matches()) {
            throw Refused.badRequest(what + " must be * or one ETag exactly as it was received, in quotes");
        }
        return new Condition.Matches(digests(text.strip()).getFirst());
    }
}
