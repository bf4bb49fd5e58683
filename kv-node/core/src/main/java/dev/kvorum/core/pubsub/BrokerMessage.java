package dev.kvorum.core.pubsub;

import dev.kvorum.core.request.Notice;
import dev.kvorum.core.wire.MalformedException;
import dev.kvorum.core.wire.WireReader;
import dev.kvorum.core.wire.WireWriter;
import org.jspecify.annotations.Nullable;

/** A message between the brokers of two nodes. Links keep their order. */
public sealed interface BrokerMessage {
    /** The sender is about to tell all its counts, so the former ones are void. */
    record Reset() implements BrokerMessage {}

    /** So many clients of the sender listen to the topic now. */
    record Count(Topic topic, int clients) implements BrokerMessage {}

    /** A bucket's {@code notify-keyspace-events}. The highest version wins. */
    record Setting(int bucket, long version, EventFlags flags) implements BrokerMessage {
        boolean replaces(Setting other) {
            return version == other.version ? flags.bits() > other.flags.bits() : version > other.version;
        }
    }

    /** A bucket's {@code hll-sparse-max-bytes}, from feature level 15 on. The highest version wins. */
    record SparseLimit(int bucket, long version, int bytes) implements BrokerMessage {
        boolean replaces(SparseLimit other) {
            return version == other.version ? bytes > other.bytes : version > other.version;
        }
    }

    /** Asks for {@link Seen}. */
    record Mark(long number) implements BrokerMessage {}

    /** The sender has taken all messages before this {@link Mark}. */
    record Seen(long number) implements BrokerMessage {}

    /**
     * A message for subscribers.
     *
     * @param subject what a subscriber must have the right to read: the channel, or the key of a notification
     */
    @SuppressWarnings("ArrayRecordComponent") // the arrays are shared by all subscribers, and never compared
    record Published(Topic channel, byte[] subject, byte[] content) implements BrokerMessage {
        public static Published on(Topic channel, byte[] content) {
            return new Published(channel, channel.bytes(), content);
        }

        @Override
        public Published published() {
            return this;
        }

        @Override
        public int sizeBytes() {
            return 128 + channel.name().length() + subject.length + content.length;
        }

        private void write(WireWriter out) {
            channel.write(out);
            out.putBytes(subject).putBytes(content);
        }

        private static Published read(WireReader in) {
            return new Published(Topic.read(in), in.getBytes(), in.getBytes());
        }
    }

    /** A message with its place in the {@link CausalOrder}. This and the next three need feature level 18. */
    record Stamped(long source, long number, VectorClock after, Notice.@Nullable Cause cause, Published published)
            implements BrokerMessage {
        @Override
        public int sizeBytes() {
            return published.sizeBytes() + 2 * Long.BYTES * after.size();
        }

        private void write(WireWriter out) {
            after.write(out.putLong(source).putVar(number));
            out.putByte(cause == null ? 0 : 1);
            if (cause != null) {
                out.putLong(cause.series()).putLong(cause.number());
            }
            published.write(out);
        }

        private static Stamped read(WireReader in) {
            return new Stamped(
                    in.getLong(),
                    in.getVar(),
                    VectorClock.read(in),
                    in.getByte() == 0 ? null : new Notice.Cause(in.getLong(), in.getLong()),
                    Published.read(in));
        }
    }

    /** The sender's clock, ahead of a forwarded request or its reply. */
    record Clock(VectorClock clock) implements BrokerMessage {}

    /** Asks for {@link Progress}. */
    record Probe() implements BrokerMessage {}

    /** The sender is this source, and has sent all its messages up to this number. */
    record Progress(long source, long number) implements BrokerMessage {}

    /** The key has got elements. */
    record Filled(Topic key) implements BrokerMessage {}

    /** A subscriber of the sender is behind with the bucket's keyspace notifications. */
    record Behind(int bucket) implements BrokerMessage {}

    /** What this carries for subscribers, if anything. */
    default @Nullable Published published() {
        return null;
    }

    /** What it is charged while it waits. Only messages for subscribers count. */
    default int sizeBytes() {
        return 0;
    }

    default byte[] encode() {
        WireWriter out = new WireWriter();
        switch (this) {
            case Reset() -> out.putByte(0);
            case Count(Topic topic, int clients) -> {
                topic.write(out.putByte(1));
                out.putVar(clients);
            }
            case Setting(int bucket, long version, EventFlags flags) ->
                out.putByte(2).putVar(bucket).putVar(version).putVar(flags.bits());
            case Mark(long number) -> out.putByte(3).putVar(number);
            case Seen(long number) -> out.putByte(4).putVar(number);
            case Published it -> it.write(out.putByte(5));
            case Filled(Topic key) -> key.write(out.putByte(6));
            case Behind(int bucket) -> out.putByte(7).putVar(bucket);
            case SparseLimit(int bucket, long version, int bytes) ->
                out.putByte(8).putVar(bucket).putVar(version).putVar(bytes);
            case Stamped it -> it.write(out.putByte(9));
            case Clock(VectorClock clock) -> clock.write(out.putByte(10));
            case Probe() -> out.putByte(11);
            case Progress(long source, long number) ->
                out.putByte(12).putLong(source).putVar(number);
        }
        return out.toBytes();
    }

    /** Throws {@link MalformedException} unless {@link #encode} has made the bytes. */
    static BrokerMessage decode(byte[] bytes) {
        WireReader in = new WireReader(bytes);
        BrokerMessage message = switch (in.getByte()) {
            case 0 -> new Reset();
            case 1 -> new Count(Topic.read(in), (int) in.getVar());
            case 2 -> new Setting((int) in.getVar(), in.getVar(), new EventFlags((int) in.getVar()));
            case 3 -> new Mark(in.getVar());
            case 4 -> new Seen(in.getVar());
            case 5 -> Published.read(in);
            case 6 -> new Filled(Topic.read(in));
            case 7 -> new Behind((int) in.getVar());
            case 8 -> new SparseLimit((int) in.getVar(), in.getVar(), (int) in.getVar());
            case 9 -> Stamped.read(in);
            case 10 -> new Clock(VectorClock.read(in));
            case 11 -> new Probe();
            case 12 -> new Progress(in.getLong(), in.getVar());
            default -> throw new MalformedException("unknown kind of pub/sub message " + bytes[0]);
        };
        in.end();
        return message;
    }
}
