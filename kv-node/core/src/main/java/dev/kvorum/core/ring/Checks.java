package dev.kvorum.core.ring;

/**
 * Checks of the values in this package. Each error message has the same form: which field, which value, and what to
 * write instead.
 */
public final class Checks {

    private Checks() {}

    public static void require(boolean holds, String field, Object value, String remedy) {
        if (!holds) {
            throw refusal(field, value, remedy);
        }
    }

    /**
     * Requires a name of at most 63 printable ASCII characters. That is the limit of a Kubernetes label, and lets
     * several names fit into one datagram.
     */
    static void requireLabel(String field, String value) {
        requireName(field, value);
        require(value.length() <= 63, field, value, "use 1 to 63 printable ASCII characters without spaces");
    }

    static void requireName(String field, String value) {
        boolean plain =
                !value.isEmpty() && value.length() <= 253 && value.chars().allMatch(c -> c > ' ' && c < 127);
        require(plain, field, value, "use 1 to 253 printable ASCII characters without spaces");
    }

    public static void requireRange(String field, long value, long least, long most) {
        if (value < least || value > most) {
            throw refusal(field, value, "use " + least + " to " + most);
        }
    }

    private static IllegalArgumentException refusal(String field, Object value, String remedy) {
        return new IllegalArgumentException(field + " is " + shown(value) + "; " + remedy);
    }

    private static String shown(Object value) {
        return value instanceof String text ? '"' + text + '"' : String.valueOf(value);
    }
}
