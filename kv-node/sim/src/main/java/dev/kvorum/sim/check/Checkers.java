package dev.kvorum.sim.check;

/** The checkers to which clients report their requests and the answers. */
public record Checkers(DotChecker dots, ClockChecker clocks) {}
