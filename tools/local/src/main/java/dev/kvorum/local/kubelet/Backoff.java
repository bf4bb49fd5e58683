package dev.kvorum.local.kubelet;

import java.time.Duration;

/**
 * The pause before a container that ended is started again: 1 s, then twice as long each time, up to 10 s. After the
 * container has run for a minute, the pause is 1 s again.
 */
final class Backoff {

    private static final Duration FIRST = Duration.ofSeconds(1);
    private static final Duration LONGEST = Duration.ofSeconds(10);
    private static final Duration HEALTHY_AFTER = Duration.ofMinutes(1);

    private Duration next = FIRST;

    Duration after(Duration ran) {
        Duration pause = ran.compareTo(HEALTHY_AFTER) > 0 ? FIRST : next;
        Duration doubled = pause.multipliedBy(2);
        next = doubled.compareTo(LONGEST) > 0 ? LONGEST : doubled;
        return pause;
    }
}
