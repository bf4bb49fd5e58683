package dev.kvorum.core.request;

import dev.kvorum.core.redis.Words;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.wire.WireReader;
import dev.kvorum.core.wire.WireWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** The part of {@link RequestCodec} for Redis commands. Notices have no binary form: the home passes them on itself. */
final class CallCodec {

    private CallCodec() {}

    static void write(Operation.Call call, WireWriter out) {
        call.words().write(out);
        out.putVar(call.keys().size());
        call.keys().forEach(key -> key.write(out));
        out.putByte(call.onlyReads() ? 1 : 0);
        for (List<byte[]> prefixes :
                List.of(call.grant().readable(), call.grant().writable())) {
            out.putVar(prefixes.size());
            prefixes.forEach(out::putBytes);
        }
    }

    static Operation.Call read(WireReader in) {
        return new Operation.Call(
                Words.read(in),
                list(in, Key::read),
                in.getByte() != 0,
                new Grant(list(in, WireReader::getBytes), list(in, WireReader::getBytes)));
    }

    private static <T> List<T> list(WireReader in, Function<WireReader, T> element) {
        List<T> all = new ArrayList<>();
        for (int left = in.getCount(1); left > 0; left--) {
            all.add(element.apply(in));
        }
        return all;
    }
}
