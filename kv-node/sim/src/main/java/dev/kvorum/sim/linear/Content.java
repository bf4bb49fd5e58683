package dev.kvorum.sim.linear;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The sequential specification: what a store with a single copy holds, and how a call changes that.
 *
 * @param cells the keys that are present, sorted
 */
record Content(List<Cell> cells) {
    static final Content EMPTY = new Content(List.of());

    record Cell(String key, String value, boolean mayExpire) {
        @Override
        public String toString() {
            return key + "=" + value;
        }
    }

    /** The content after these accesses; null if one of their tests fails. */
    @Nullable
    Content after(List<Access> accesses) {
        Content content = this;
        for (int i = 0; i < accesses.size() && content != null; i++) {
            content = content.after(accesses.get(i));
        }
        return content;
    }

    private @Nullable Content after(Access access) {
        String key = access.key();
        Cell cell = cell(key);
        return switch (access.kind()) {
            case IS, IS_NOT -> tested(access, cell);
            case PUT -> with(key, access.value() == null ? null : new Cell(key, access.value(), false));
            case ADD -> {
                long delta = Long.parseLong(Objects.requireNonNull(access.value()));
                long sum = delta + (cell == null ? 0 : Long.parseLong(cell.value()));
                yield with(key, new Cell(key, Long.toString(sum), false));
            }
            case MAY_EXPIRE -> cell == null ? this : with(key, new Cell(key, cell.value(), true));
        };
    }

    /** A value vanishes only when a test needs that. An earlier moment would explain nothing more. */
    private @Nullable Content tested(Access test, @Nullable Cell cell) {
        if (test.holdsFor(cell == null ? null : cell.value())) {
            return this;
        }
        return cell != null && cell.mayExpire() && test.holdsFor(null) ? with(test.key(), null) : null;
    }

    private @Nullable Cell cell(String key) {
        for (Cell cell : cells) {
            if (cell.key().equals(key)) {
                return cell;
            }
        }
        return null;
    }

    private Content with(String key, @Nullable Cell cell) {
        List<Cell> next = new ArrayList<>(cells);
        next.removeIf(former -> former.key().equals(key));
        if (cell != null) {
            next.add(cell);
            next.sort(Comparator.comparing(Cell::key));
        }
        return new Content(next);
    }
}
