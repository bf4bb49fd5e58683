package dev.kvorum.server.resp.wire;

import dev.kvorum.core.resp.Answer;
import java.util.List;

/** A reply whose content is known, so that it can be written to the client at any time. */
@FunctionalInterface
public interface Reply {

    Reply OK = RespWriter::ok;
    Reply NOTHING = RespWriter::nothing;

    /** A reply that says how much memory it takes while it waits. */
    record Sized(int sizeBytes, Reply reply) implements Reply {
        @Override
        public void writeTo(RespWriter out) {
            reply.writeTo(out);
        }
    }

    /** A bulk string. It is one object instead of two, because every {@code GET} makes one. */
    @SuppressWarnings("ArrayRecordComponent") // replies are never compared
    record Bulk(byte[] bytes) implements Reply {
        @Override
        public void writeTo(RespWriter out) {
            out.bulk(bytes);
        }

        @Override
        public int sizeBytes() {
            return bytes.length;
        }
    }

    void writeTo(RespWriter out);

    /** The bytes that this reply keeps in memory until it is written; 0 if they are few. */
    default int sizeBytes() {
        return 0;
    }

    static Reply of(Answer answer) {
        if (answer instanceof Answer.Bulk(byte[] bytes)) {
            return bulk(bytes);
        } else if (answer instanceof Answer.Int(long value)) {
            return number(value);
        } else if (answer instanceof Answer.Nil || answer.equals(Answer.OK)) {
            return answer instanceof Answer.Nil ? NOTHING : OK;
        }
        return new Sized(Math.clamp(Answer.heapBytes(answer), 0, Integer.MAX_VALUE), out -> out.answer(answer));
    }

    static Reply error(String line) {
        return new Sized(line.length(), out -> out.error(line));
    }

    static Reply number(long value) {
        return out -> out.number(value);
    }

    static Reply bulk(byte[] bytes) {
        return new Bulk(bytes);
    }

    static Reply bulk(String text) {
        return new Sized(text.length(), out -> out.bulk(text));
    }

    static Reply verbatim(String text) {
        return new Sized(text.length(), out -> out.verbatim(text));
    }

    static Reply array(List<Reply> elements) {
        return new Sized(sizeOf(elements), out -> {
            out.array(elements.size());
            elements.forEach(element -> element.writeTo(out));
        });
    }

    /** A map with one value for each name. */
    static Reply map(List<String> names, List<Reply> values) {
        return new Sized(sizeOf(values), out -> {
            out.map(names.size());
            for (int i = 0; i < names.size(); i++) {
                out.bulk(names.get(i));
                values.get(i).writeTo(out);
            }
        });
    }

    /** Counts some bytes for each element itself, because there may be thousands of small ones. */
    private static int sizeOf(List<Reply> elements) {
        int bytes = 0;
        for (Reply element : elements) {
            bytes += 24 + element.sizeBytes();
        }
        return bytes;
    }
}
