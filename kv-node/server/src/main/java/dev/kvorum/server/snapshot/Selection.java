package dev.kvorum.server.snapshot;

import dev.kvorum.core.request.Grant;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.wire.WireReader;
import dev.kvorum.core.wire.WireWriter;
import java.util.List;

/**
 * The keys that an export lists.
 *
 * @param databases the {@link Key#bucket} of each. The client names a database by its place in this list
 * @param prefixes a key must begin with one of them
 */
public record Selection(List<Integer> databases, List<byte[]> prefixes) {

    boolean hasName(Key key) {
        return new Grant(prefixes, List.of()).mayRead(key.bytes());
    }

    void write(WireWriter out) {
        out.putList(databases, out::putInt).putList(prefixes, out::putBytes);
    }

    static Selection read(WireReader in) {
        return new Selection(in.getList(Integer.BYTES, WireReader::getInt), in.getList(1, WireReader::getBytes));
    }
}
