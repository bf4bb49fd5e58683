package dev.kvorum.server.metrics;

import dev.kvorum.server.access.AccessControl;
import dev.kvorum.server.door.Reading;
import java.util.List;

/** The metrics of logins and refusals. May be used from any thread. */
public final class AccessReadings {

    private AccessReadings() {}

    public static List<Reading> of(AccessControl keeper) {
        return List.of(
                Reading.of(
                        "clients_plain",
                        "Client connections without TLS, open or closed within 10 s.",
                        keeper.plainClients()),
                Reading.of(
                        "clients_anonymous",
                        "Client connections without a user, open or closed within 10 s.",
                        keeper.anonymousClients()),
                Reading.of("logins_total", "Successful authentications.", keeper.logins()),
                Reading.of("logins_failed_total", "Failed authentications.", keeper.failedLogins()),
                Reading.of(
                        "access_refused_total",
                        "Refused requests in the audit log, including repeated ones.",
                        keeper.refusals()),
                Reading.of(
                        "rate_limited_total",
                        "Times that a user's rate limit delayed or refused a request.",
                        keeper.rateLimited()));
    }
}
