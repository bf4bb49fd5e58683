package dev.kvorum.core.membership.packet;

/**
 * Limits for the names and ports in membership packets. They guarantee that a datagram has room for its header and at
 * least one rumour.
 */
public final class Names {

    static final int MAX_HOST_CHARACTERS = 253;
    static final int MAX_NAME_CHARACTERS = 63;
    public static final int MAX_CLUSTER_ID_CHARACTERS = 63;

    private Names() {}

    public static void require(String what, String text, int mostCharacters) {
        if (text.isEmpty() || text.length() > mostCharacters || !isVisibleAscii(text)) {
            throw new IllegalArgumentException(
                    what + " needs 1 to " + mostCharacters + " visible ASCII characters, not \"" + text + '"');
        }
    }

    private static boolean isVisibleAscii(String text) {
        for (int i = 0; i < text.length(); i++) {
            if (text.charAt(i) <= ' ' || text.charAt(i) >= 0x7F) {
                return false;
            }
        }
        return true;
    }

    static void requirePort(String what, int port) {
        if (port < 1 || port > 0xFFFF) {
            throw new IllegalArgumentException(what + " lies between 1 and 65535, not " + port);
        }
    }
}
