package dev.kvorum.server.metrics;

import dev.kvorum.server.access.Doorkeeper;
import dev.kvorum.server.door.Reading;
import java.util.List;

/** The metrics of logins and refusals. May be used from any thread. */
public final class AccessReadings {

    private AccessReadings() {}

    public static List<Reading> of(Doorkeeper keeper) {
        return List.of(
                Reading.of(
                        "clients_plain",
                        "Client connections without TLS, open or closed within 10 s.",
                        keeper.plainClients()),
                Reading.of(
                        "clients_anonymous",
                        "Client connections without a user, open or closed within 10 s.",
                        keeper.anonymousClients()),
                Reading.of("logins_total", "Logins that gave a connection a user.", keeper.logins()),
                Reading.of("logins_failed_total", "Logins with wrong credentials.", keeper.failedLogins()),
                Reading.of("access_refused_total", "Refusals in the audit log, with repeats.", keeper.refusals()),
                Reading.of(
                        "rate_limited_total",
                        "Times that a user's rate limit delayed or refused a request.",
                        keeper.rateLimited()));
    }
}
