package dev.kvorum.core.request;

import dev.kvorum.core.resp.Library;
import dev.kvorum.core.resp.ScriptWords;
import dev.kvorum.core.resp.Words;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.wire.WireReader;
import dev.kvorum.core.wire.WireWriter;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The part of {@link RequestCodec} for Redis commands. Notices have no binary form: the home passes them on itself. */
final class CallCodec {

    private static final int ONLY_READS = 1;
    private static final int HAS_LIBRARIES = 2;
    private static final int SHARES_TEXT = 4;
    private static final int TEXT_OF_LINK = 8;
    private static final int LIBRARIES_OF_LINK = 16;
    private static final int REPORTS_USES = 64;

    private static final byte[] NO_LIBRARIES = {};

    private CallCodec() {}

    /** @param texts null unless the call is a step of a program that has each script's text once */
    static void write(Operation.Call call, @Nullable SharedTexts texts, WireWriter out) {
        ScriptWords words = call.words().all() instanceof ScriptWords it ? it : null;
        boolean isOfLink = words != null && out.shares(words.text().length);
        ScriptWords script = texts != null || isOfLink ? words : null;
        byte[] libraries = call.libraries().isEmpty() ? NO_LIBRARIES : encode(call.libraries());
        (script == null ? call.words() : script.withSha()).write(out);
        out.putList(call.keys(), key -> key.write(out));
        out.putByte((call.onlyReads() ? ONLY_READS : 0)
                | (call.libraries().isEmpty() ? 0 : HAS_LIBRARIES)
                | (call.reportsUses() ? REPORTS_USES : 0)
                | (script == null ? 0 : SHARES_TEXT)
                | (isOfLink ? TEXT_OF_LINK : 0)
                | (out.shares(libraries.length) ? LIBRARIES_OF_LINK : 0));
        if (script != null) {
            (texts == null ? new SharedTexts() : texts).write(script, isOfLink ? out::putShared : out::putBytes);
        }
        for (List<byte[]> prefixes :
                List.of(call.grant().readable(), call.grant().writable())) {
            out.putList(prefixes, out::putBytes);
        }
        if (out.shares(libraries.length)) {
            out.putShared(libraries);
        } else {
            out.putRaw(libraries);
        }
    }

    private static byte[] encode(List<Library> libraries) {
        var out = new WireWriter();
        Library.writeAll(libraries, out);
        return out.toBytes();
    }

    static Operation.Call read(WireReader in, SharedTexts texts) {
        Words words = Words.read(in);
        List<Key> keys = List.copyOf(in.getList(1, Key::read));
        int flags = in.getByte();
        if ((flags & SHARES_TEXT) != 0) {
            words = texts.read(words, (flags & TEXT_OF_LINK) == 0 ? in::getBytes : in::getShared);
        }
        var grant = new Grant(in.getList(1, WireReader::getBytes), in.getList(1, WireReader::getBytes)).shared();
        List<Library> libraries = (flags & HAS_LIBRARIES) == 0
                ? List.of()
                : Library.readAll((flags & LIBRARIES_OF_LINK) == 0 ? in : new WireReader(in.getShared()));
        return new Operation.Call(
                words, keys, (flags & ONLY_READS) != 0, grant, libraries, (flags & REPORTS_USES) != 0);
    }
}
