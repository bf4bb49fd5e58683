package dev.kvorum.core.node.lane;

import dev.kvorum.core.ring.Key;
import java.util.Collection;
import org.jspecify.annotations.Nullable;

/**
 * Estimates which keys the recent transactions of an event loop have in common. A key scores with each use, and more if
 * the use before was another connection's, because only different connections wait for each other's locks.
 *
 * <p>The table keeps hashes in a fixed number of cells, and a new key replaces the lowest score of its set. Keys with
 * the same hash share a cell, which can only make the choice slower.
 */
final class KeyScores {

    private static final int SET_BITS = 8;
    private static final int WAYS = 4;

    /** All scores are halved after so many transactions. */
    static final int HALF_LIFE = 1_024;

    /** What a use scores in addition if it takes the key over from another connection. */
    private static final int TAKEOVER_POINTS = 3;

    /** A key is common from so many uses on, and shared from so many take-overs. */
    private static final int LEAST_COUNT = 3;

    private static final class Cell {
        int hash;
        int uses;
        int takeovers;
        int connection;
        long usedAt;

        int score() {
            return uses + TAKEOVER_POINTS * takeovers;
        }
    }

    private final Cell[] cells = new Cell[WAYS << SET_BITS];
    private long transactions;

    KeyScores() {
        for (int at = 0; at < cells.length; at++) {
            cells[at] = new Cell();
        }
    }

    /**
     * Counts the keys of one transaction, and returns the one on which it should share its commit; null if none is
     * common. All keys with three quarters of the best score are equally good, because each loop sees other scores.
     * Among those, every loop takes the shared key with the lowest hash. Without a shared one it takes the first: a
     * lone connection cannot tell its own keys from the common ones, but its application may have named those first.
     *
     * @param connection 0 if it is not known
     */
    @Nullable
    Key choose(Collection<Key> keys, int connection) {
        if (++transactions % HALF_LIFE == 0) {
            halve();
        }
        int best = 0;
        for (Key key : keys) {
            Cell cell = count(hashOf(key), connection);
            best = Math.max(best, cell.uses < LEAST_COUNT ? 0 : cell.score());
        }
        return best == 0 ? null : among(keys, Math.ceilDiv(3 * best, 4));
    }

    private @Nullable Key among(Collection<Key> keys, int leastScore) {
        Key first = null;
        Key shared = null;
        for (Key key : keys) {
            Cell cell = find(hashOf(key));
            if (cell != null && cell.score() >= leastScore) {
                first = first == null ? key : first;
                if (cell.takeovers >= LEAST_COUNT && (shared == null || precedes(key, shared))) {
                    shared = key;
                }
            }
        }
        return shared == null ? first : shared;
    }

    private static boolean precedes(Key key, Key other) {
        return hashOf(key) == hashOf(other) ? key.compareTo(other) < 0 : hashOf(key) < hashOf(other);
    }

    private Cell count(int hash, int connection) {
        Cell cell = find(hash);
        if (cell == null) {
            cell = weakestFor(hash);
            cell.hash = hash;
            cell.uses = 0;
            cell.takeovers = 0;
        } else if (connection == 0 || connection != cell.connection) {
            cell.takeovers++;
        }
        cell.uses++;
        cell.connection = connection;
        cell.usedAt = transactions;
        return cell;
    }

    private @Nullable Cell find(int hash) {
        for (int at = setOf(hash); at < setOf(hash) + WAYS; at++) {
            if (cells[at].hash == hash && cells[at].uses > 0) {
                return cells[at];
            }
        }
        return null;
    }

    /** Of equal scores the oldest goes, so that a new key stays long enough to be used again. */
    private Cell weakestFor(int hash) {
        Cell weakest = cells[setOf(hash)];
        for (int at = setOf(hash) + 1; at < setOf(hash) + WAYS; at++) {
            int above = cells[at].score() - weakest.score();
            if (above < 0 || (above == 0 && cells[at].usedAt < weakest.usedAt)) {
                weakest = cells[at];
            }
        }
        return weakest;
    }

    private void halve() {
        for (Cell cell : cells) {
            cell.uses /= 2;
            cell.takeovers /= 2;
        }
    }

    /** The same on all nodes. */
    private static int hashOf(Key key) {
        return key.hashCode() * 0x9E37_79B9;
    }

    private static int setOf(int hash) {
        return (hash >>> (Integer.SIZE - SET_BITS)) * WAYS;
    }
}
