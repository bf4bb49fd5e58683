package dev.kvorum.storage.rocks;

/**
 * How RocksDB replays its write-ahead logs at an open. In both modes it stops at the first damaged record and silently
 * drops all later ones. To notice such a loss, the caller compares the last replayed batch with the last acknowledged
 * one, whose number is kept in a separate file.
 */
public enum LogReplay {
    /**
     * RocksDB checks that its write-ahead logs follow one another: each log names the one before it, with its size and
     * last sequence number. So RocksDB also notices missing batches that are followed by newer ones.
     */
    VERIFIED,
    /**
     * In this mode RocksDB's check for gaps between its write-ahead logs is switched off. The check is experimental and
     * may raise false alarms, so the storage falls back to this mode when nothing else finds fault with the logs.
     */
    UNVERIFIED
}
