package dev.kvorum.core.handoff;

import dev.kvorum.core.lane.Lane;
import dev.kvorum.core.lane.Note;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.version.KvObject;
import dev.kvorum.core.wire.WireReader;
import dev.kvorum.core.wire.WireWriter;

/**
 * A write that this node keeps on its disk for a replica that has missed it. Its store key consists of the record type,
 * the shard's {@link Lane}, the replica, the time, the session and a serial number. So within a lane, the hints for one
 * replica are adjacent on the disk, the oldest first.
 *
 * @param session a random id of the process that wrote the hint. It keeps store keys unique across restarts, and tells
 *     the hints of earlier processes from those of this one
 * @param object {@link KvObject#ABSENT} if this node is a replica of the key too; it then delivers its own current
 *     object
 */
record Hint(NodeId replica, long createdMs, long session, Key key, KvObject object) {
    static Note.Range rangeOf(Lane lane) {
        return Note.Range.of(Note.HINT, (byte) lane.number());
    }

    static Note.Range rangeOf(Lane lane, NodeId replica) {
        return Note.Range.of(prefix(lane, replica).toBytes());
    }

    private static WireWriter prefix(Lane lane, NodeId replica) {
        WireWriter name = new WireWriter().putByte(Note.HINT).putByte(lane.number());
        replica.write(name);
        return name;
    }

    Note toNote(Lane lane, long number) {
        WireWriter name =
                prefix(lane, replica).putLong(createdMs).putLong(session).putLong(number);
        WireWriter content = new WireWriter();
        key.write(content);
        return new Note(name.toBytes(), content.putBytes(object.encode()).toBytes());
    }

    static Hint of(Note note) {
        WireReader name = new WireReader(note.name(), 2, note.name().length - 2);
        WireReader content = new WireReader(note.content());
        return new Hint(
                NodeId.read(name),
                name.getLong(),
                name.getLong(),
                Key.read(content),
                KvObject.decode(content.getBytes()));
    }
}
