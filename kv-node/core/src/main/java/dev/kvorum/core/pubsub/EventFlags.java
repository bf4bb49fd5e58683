package dev.kvorum.core.pubsub;

import dev.kvorum.core.request.Notice;
import dev.kvorum.core.ring.Key;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A value of Redis's {@code notify-keyspace-events}: which classes of events are published, and on which channels. */
public record EventFlags(int bits) {
    public static final EventFlags NONE = new EventFlags(0);

    private static final String ALL = "g$lshzxetd";
    private static final String LETTERS = ALL + "nKE";

    /** Null if a letter is unknown. */
    public static @Nullable EventFlags parse(String text) {
        int bits = 0;
        for (int at = 0; at < text.length(); at++) {
            int bit = text.charAt(at) == 'A' ? (1 << ALL.length()) - 1 : bitOf(text.charAt(at));
            if (bit == 0) {
                return null;
            }
            bits |= bit;
        }
        return new EventFlags(bits);
    }

    private static int bitOf(int letter) {
        int place = LETTERS.indexOf(letter);
        return place < 0 ? 0 : 1 << place;
    }

    public boolean has(int letter) {
        return (bits & bitOf(letter)) != 0;
    }

    /** The letters, as {@code CONFIG GET} shows them. */
    public String text() {
        StringBuilder text = new StringBuilder();
        LETTERS.chars().filter(this::has).forEach(text::appendCodePoint);
        return text.toString().replace(ALL, "A");
    }

    /** A key in a Redis bucket has its own database, and any other that of its bucket. */
    List<BrokerMessage.Published> messages(Notice.Event event, int bucketDatabase) {
        int database = Math.max(bucketDatabase, event.key().database());
        List<BrokerMessage.Published> messages = new ArrayList<>(2);
        byte[] name = event.name().getBytes(StandardCharsets.US_ASCII);
        if (has(event.group()) && has('K')) {
            messages.add(
                    message(event.key(), "__keyspace@" + database, event.key().bytes(), name));
        }
        if (has(event.group()) && has('E')) {
            messages.add(message(
                    event.key(), "__keyevent@" + database, name, event.key().bytes()));
        }
        return messages;
    }

    private static BrokerMessage.Published message(Key key, String prefix, byte[] suffix, byte[] content) {
        String name = prefix + "__:" + new String(suffix, StandardCharsets.ISO_8859_1);
        return new BrokerMessage.Published(new Topic(key.baseBucket(), Topic.Kind.CHANNEL, name), key.bytes(), content);
    }
}
