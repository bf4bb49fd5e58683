package dev.kvorum.server.node;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Path;
import java.util.Locale;

/** What a disk or a person can do to a file. */
enum FileHarm {
    FLIPPED_BIT,
    CUT,
    ZEROED_PAGE,
    DELETED,
    OLDER_COPY;

    private static final int PAGE_BYTES = 4_096;

    /** The small files are mostly padding, so they are harmed near their start. */
    private static final int EARLY_BYTE = 12;

    /** @param olderVolume a copy of the data directory from before the node's last start */
    void to(FileKind kind, Path volume, Path olderVolume) throws IOException {
        Path file = kind.in(volume).getLast();
        switch (this) {
            case FLIPPED_BIT, CUT, ZEROED_PAGE -> change(file);
            case DELETED -> VolumesIT.delete(file);
            case OLDER_COPY -> {
                VolumesIT.delete(file);
                // A table never changes, so another, older table takes its place.
                VolumesIT.copy(kind.in(olderVolume).getFirst(), file);
            }
        }
    }

    /** An empty file, such as a lock, gets some wrong bytes instead. */
    private void change(Path file) throws IOException {
        try (RandomAccessFile bytes = new RandomAccessFile(file.toFile(), "rw")) {
            long at = bytes.length() > 4 * PAGE_BYTES ? bytes.length() / 2 : EARLY_BYTE;
            if (this == CUT) {
                bytes.setLength(at);
            } else if (this == ZEROED_PAGE) {
                bytes.seek(at / PAGE_BYTES * PAGE_BYTES);
                bytes.write(new byte[Math.clamp(bytes.length(), 1, PAGE_BYTES)]);
            } else {
                bytes.seek(at);
                int before = bytes.read();
                bytes.seek(at);
                bytes.write(before ^ 1);
            }
        }
    }

    String words() {
        return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
}
