package dev.kvorum.server.resp.connection;

import dev.kvorum.core.redis.KeyShape;
import dev.kvorum.core.redis.strings.StoredString;
import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.ring.Key;
import dev.kvorum.server.resp.wire.Reply;

/** Turns an answer of the store, other than a failure, into a RESP reply. */
public interface Shape {

    /** The reply to a call, which the home has worded. */
    Shape ANSWER = new Shape() {
        @Override
        public Reply of(ClientReply answer) {
            return Reply.of(((ClientReply.Answered) answer).answer());
        }

        @Override
        public boolean showsValue() {
            return true;
        }
    };

    /** The reply to a plain operation. */
    record OfKey(KeyShape shape) implements Shape {

        private static final Shape OK_IF_MET = new OfKey(KeyShape.OK_IF_MET);

        @Override
        public Reply of(ClientReply answer) {
            return Reply.of(shape.of(answer));
        }

        @Override
        public boolean showsVersion() {
            return false;
        }

        @Override
        public Shape at(Key key) {
            return shape.equals(StoredString.VALUE) ? new OfString(key) : this;
        }
    }

    /** The reply to a plain operation that shows the key's string, whose chunks lie in its slot. */
    record OfString(Key key) implements Shape {

        @Override
        public Reply of(ClientReply answer) {
            return Reply.of(StoredString.at(key, StoredString.VALUE.of(answer)));
        }

        @Override
        public boolean showsVersion() {
            return false;
        }

        @Override
        public boolean showsValue() {
            return true;
        }
    }

    /** Allocates nothing for {@code SET}. */
    static Shape of(KeyShape shape) {

        return shape.equals(KeyShape.OK_IF_MET) ? OfKey.OK_IF_MET : new OfKey(shape);
    }

    Reply of(ClientReply answer);

    /** This shape for the operation on this key. */
    default Shape at(Key key) {
        return this;
    }

    /** Whether the reply holds a revision or an ETag, which two writes must then not share. */
    default boolean showsVersion() {
        return !this.equals(ANSWER);
    }

    /** Whether the reply holds a value, for which room in the client's output is reserved. */
    default boolean showsValue() {
        return false;
    }
}
