package dev.kvorum.benchmarks;

/**
 * What Kvorum's nodes have spent on other things than requests while a row was recorded, and how their caches did.
 *
 * @param compilersMs CPU time of the JVMs' compilers
 * @param compactionsMs CPU time of RocksDB's flushes and compactions
 * @param missShare the share of look-ups that the object caches could not answer, from 0 to 1
 */
record Breakdown(long compilersMs, long compactionsMs, double missShare) {}
