package dev.kvorum.server.admin;

import static dev.kvorum.server.admin.Route.Caller.ANYONE;
import static dev.kvorum.server.admin.Route.Caller.FULL;
import static dev.kvorum.server.admin.Route.Caller.VIEW;
import static dev.kvorum.server.admin.Route.route;
import static io.vertx.core.http.HttpMethod.DELETE;
import static io.vertx.core.http.HttpMethod.GET;
import static io.vertx.core.http.HttpMethod.PATCH;
import static io.vertx.core.http.HttpMethod.POST;
import static io.vertx.core.http.HttpMethod.PUT;

import dev.kvorum.server.web.OpenApi;
import io.vertx.core.http.HttpServerRequest;
import java.util.List;
import java.util.function.BiConsumer;

/** The table of the admin API: method, path, who may call it, and handler. A GET route answers HEAD too. */
final class Routes {

    static final List<Route> ALL = List.of(
            route(GET, "/health/started", ANYONE, to -> to.health()::started),
            route(GET, "/health/live", ANYONE, to -> to.health()::live),
            route(GET, "/health/ready", ANYONE, to -> to.health()::ready),
            route(GET, "/metrics", ANYONE, to -> to.status()::metrics),
            route(GET, "/admin/v1/node", VIEW, to -> to.status()::node),
            route(GET, "/admin/v1/members", VIEW, to -> to.status()::members),
            route(GET, "/admin/v1/ring", VIEW, to -> to.status()::ring),
            route(GET, "/admin/v1/stats", VIEW, to -> request -> to.status().stats(request, to.caller())),
            route(GET, "/admin/v1/sizes", VIEW, to -> to.status()::sizes),
            route(GET, "/admin/v1/openapi.yaml", VIEW, to -> OpenApi.ADMIN::send),
            route(GET, "/admin/v1/settings", VIEW, to -> to.status()::settings),
            route(PATCH, "/admin/v1/settings", FULL, to -> to.node()::changeSettings),
            route(POST, "/admin/v1/cluster", FULL, to -> to.node()::found),
            route(POST, "/admin/v1/cluster/search", FULL, to -> to.node()::search),
            route(POST, "/admin/v1/cluster/load", FULL, to -> to.node()::load),
            route(POST, "/admin/v1/drain", FULL, to -> to.node()::drain),
            route(POST, "/admin/v1/connections/close", FULL, to -> to.node()::closeConnections),
            route(POST, "/admin/v1/recover", FULL, to -> to.node()::recover),
            route(GET, "/admin/v1/repair", VIEW, to -> to.repair()::show),
            route(POST, "/admin/v1/repair/check", FULL, to -> to.repair()::check),
            route(GET, "/admin/v1/transitions", VIEW, to -> to.repair()::transitions),
            route(GET, "/admin/v1/invitation", FULL, to -> to.ring()::invitation),
            route(POST, "/admin/v1/join", FULL, to -> to.ring()::join),
            route(POST, "/admin/v1/ring/plans", VIEW, to -> to.ring()::plan),
            route(GET, "/admin/v1/ring/changes", VIEW, to -> to.ring()::history),
            route(POST, "/admin/v1/ring/changes", FULL, to -> to.ring()::change),
            route(DELETE, "/admin/v1/ring/changes/{id}", FULL, Route::text, to -> to.ring()::cancel),
            route(PATCH, "/admin/v1/ring/settings", FULL, to -> to.ring()::changeSettings),
            route(POST, "/admin/v1/ring/split", FULL, to -> to.ring()::split),
            route(POST, "/admin/v1/nodes/{id}/retire", FULL, Route::member, to -> to.ring()::retire),
            route(POST, "/admin/v1/operator/sessions", FULL, to -> to.authority()::openSession),
            route(POST, "/admin/v1/buckets", FULL, to -> to.authority()::declareBucket),
            route(GET, "/admin/v1/buckets/{name}/empty", VIEW, Route::text, to -> to.status()::isEmpty),
            route(PUT, "/admin/v1/buckets/{name}", FULL, Route::text, to -> to.authority()::alterBucket),
            route(DELETE, "/admin/v1/buckets/{name}", FULL, Route::text, to -> to.authority()::deleteBucket),
            route(POST, "/admin/v1/shards/{number}/accept-loss", FULL, Route::shard, to -> to.authority()::acceptLoss),
            route(POST, "/admin/v1/shards/{number}/home", FULL, Route::shard, to -> to.authority()::moveHome),
            route(POST, "/admin/v1/members/{id}/lost", FULL, Route::member, to -> to.authority()::declareLost),
            route(GET, "/admin/v1/backups", VIEW, to -> to.backups()::list),
            route(POST, "/admin/v1/backups", FULL, to -> to.backups()::take),
            route(GET, "/admin/v1/backups/{id}", VIEW, Route::text, to -> to.backups()::show),
            route(DELETE, "/admin/v1/backups/{id}", FULL, Route::text, to -> to.backups()::delete),
            route(POST, "/admin/v1/backups/{id}/rehearsals", FULL, Route::text, to -> to.backups()::rehearse),
            route(GET, "/admin/v1/points", VIEW, to -> to.backups()::points),
            route(POST, "/admin/v1/restores", FULL, to -> to.backups()::restore),
            route(GET, "/admin/v1/restores/{id}", VIEW, Route::text, Routes::job),
            route(GET, "/admin/v1/jobs", VIEW, to -> request -> to.backups().jobs(request, to.caller())),
            route(GET, "/admin/v1/jobs/{id}", VIEW, Route::text, Routes::job),
            route(DELETE, "/admin/v1/jobs/{id}", FULL, Route::text, to -> to.backups()::cancel),
            route(GET, "/admin/v1/users", VIEW, to -> to.users()::list),
            route(PUT, "/admin/v1/users/{name}", FULL, Route::text, to -> to.users()::put),
            route(DELETE, "/admin/v1/users/{name}", FULL, Route::text, to -> to.users()::delete));

    private Routes() {}

    private static BiConsumer<HttpServerRequest, String> job(Route.Handlers to) {
        return (request, id) -> to.backups().job(request, id, to.caller());
    }
}
