package dev.kvorum.server.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.testkit.Directories;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Path;
import java.util.Locale;

/** The ways in which a test damages a node's file, imitating a faulty disk or an administrator's mistake. */
enum FileHarm {
    FLIPPED_BIT,
    CUT,
    ZEROED_PAGE,
    DELETED,
    OLDER_COPY;

    private static final int PAGE_BYTES = 4_096;

    /**
     * The offset at which a small file is damaged. It is near the start, because the rest of such a file is mostly
     * padding.
     */
    private static final int EARLY_BYTE = 12;

    /**
     * Does this damage to the largest file of the given kind in the data directory {@code volume}.
     *
     * @param olderVolume a copy of the data directory from before the node's last start
     */
    void to(FileKind kind, Path volume, Path olderVolume) throws IOException {
        Path file = kind.in(volume).getLast();
        switch (this) {
            case FLIPPED_BIT, CUT, ZEROED_PAGE -> change(file);
            case DELETED -> assertThat(Directories.delete(file)).isTrue();
            case OLDER_COPY -> {
                assertThat(Directories.delete(file)).isTrue();
                // An SST file has no older version, so another, older SST file takes its place.
                Directories.copy(kind.in(olderVolume).getFirst(), file);
            }
        }
    }

    /**
     * Flips a bit of the file, truncates it or zeroes a page. An empty file, such as a lock file, gains some wrong
     * bytes instead.
     */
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
