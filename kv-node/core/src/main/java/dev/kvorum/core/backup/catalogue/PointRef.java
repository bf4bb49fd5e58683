package dev.kvorum.core.backup.catalogue;

/** Names a point of a cluster's change log by the number and the time of its manifest. */
public record PointRef(long sequence, long timeMs) {}
