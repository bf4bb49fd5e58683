package dev.kvorum.server.value;

import dev.kvorum.core.redis.tree.PagedTree;
import dev.kvorum.core.version.Kind;
import dev.kvorum.core.version.Limits;
import dev.kvorum.core.version.Sibling;
import dev.kvorum.server.json.InvalidJson;
import dev.kvorum.server.json.JsonDocument;
import dev.kvorum.server.web.Refused;
import java.util.List;
import java.util.Locale;

/** The content type of a value, on its way from a header into the store and back. */
public final class ContentTypes {

    public static final String OCTETS = "application/octet-stream";

    public static final String JSON = "application/json";

    /** Of what stands for a paged collection or a string in chunks where its pages are not read. */
    private static final String SUMMARY = "application/vnd.kvorum.summary+json";

    private ContentTypes() {}

    /** The content type to store, given all {@code Content-Type} headers of a request. */
    public static String toStore(List<String> given) {
        if (given.isEmpty()) {
            return OCTETS;
        }
        String type = given.getFirst();
        if (given.size() > 1 || type.isBlank() || type.length() > Limits.MAX_CONTENT_TYPE_CHARACTERS) {
            throw Refused.badRequest(
                    "Content-Type must be one header of 1 to " + Limits.MAX_CONTENT_TYPE_CHARACTERS + " characters");
        }
        if (!fitsHeader(type)) {
            throw Refused.badRequest("Content-Type holds a control character; send a type such as text/plain");
        }
        return type;
    }

    /** The kind of a value with this content type. Refuses a value that is called JSON but is none. */
    public static Kind kindOf(String contentType, byte[] value) {
        if (!isJson(contentType)) {
            return Kind.BYTES;
        }
        try {
            JsonDocument.check(value);
            return Kind.JSON;
        } catch (InvalidJson invalid) {
            throw Refused.badRequest("Content-Type says " + contentType + ", but " + invalid.detail());
        }
    }

    public static boolean isJson(String contentType) {
        int parameters = contentType.indexOf(';');
        String type = (parameters < 0 ? contentType : contentType.substring(0, parameters))
                .strip()
                .toLowerCase(Locale.ROOT);
        return type.equals("application/json") || type.endsWith("+json");
    }

    /** The content type to answer with. Nodes of release 0.1.0 store types that no header can carry. */
    public static String shown(Sibling value) {
        if (CollectionKind.of(value) != null) {
            return PagedTree.isPaged(value.value()) ? SUMMARY : JSON;
        }
        return value.kind() == Kind.CHUNKED ? SUMMARY : ofString(value);
    }

    /** The same where even a string in chunks is sent whole. */
    public static String ofString(Sibling value) {
        String type = value.contentType();
        return fitsHeader(type) ? type.strip() : OCTETS;
    }

    /** Whether a header's value may hold all these characters (RFC 9110, section 5.5). */
    private static boolean fitsHeader(String text) {
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if ((c < ' ' && c != '\t') || c == 0x7F || c > 0xFF) {
                return false;
            }
        }
        return true;
    }
}
