package dev.kvorum.server.admin;

import static dev.kvorum.server.admin.Route.Caller.ANYONE;
import static dev.kvorum.server.admin.Route.Caller.TOKEN;
import static dev.kvorum.server.admin.Route.route;
import static io.vertx.core.http.HttpMethod.DELETE;
import static io.vertx.core.http.HttpMethod.GET;
import static io.vertx.core.http.HttpMethod.PATCH;
import static io.vertx.core.http.HttpMethod.POST;
import static io.vertx.core.http.HttpMethod.PUT;

import java.util.List;

/** The table of the admin API: method, path, who may call it, and handler. A GET route answers HEAD too. */
final class Routes {

    static final List<Route> ALL = List.of(
            route(GET, "/health/started", ANYONE, to -> to.health()::started),
            route(GET, "/health/live", ANYONE, to -> to.health()::live),
            route(GET, "/health/ready", ANYONE, to -> to.health()::ready),
            route(GET, "/metrics", ANYONE, to -> to.status()::metrics),
            route(GET, "/admin/v1/node", TOKEN, to -> to.status()::node),
            route(GET, "/admin/v1/members", TOKEN, to -> to.status()::members),
            route(GET, "/admin/v1/ring", TOKEN, to -> to.status()::ring),
            route(GET, "/admin/v1/stats", TOKEN, to -> to.status()::stats),
            route(GET, "/admin/v1/settings", TOKEN, to -> to.status()::settings),
            route(PATCH, "/admin/v1/settings", TOKEN, to -> to.node()::changeSettings),
            route(POST, "/admin/v1/cluster", TOKEN, to -> to.node()::found),
            route(POST, "/admin/v1/drain", TOKEN, to -> to.node()::drain),
            route(POST, "/admin/v1/recover", TOKEN, to -> to.node()::recover),
            route(GET, "/admin/v1/repair", TOKEN, to -> to.repair()::show),
            route(POST, "/admin/v1/repair/check", TOKEN, to -> to.repair()::check),
            route(GET, "/admin/v1/transitions", TOKEN, to -> to.repair()::transitions),
            route(GET, "/admin/v1/invitation", TOKEN, to -> to.ring()::invitation),
            route(POST, "/admin/v1/join", TOKEN, to -> to.ring()::join),
            route(POST, "/admin/v1/ring/plans", TOKEN, to -> to.ring()::plan),
            route(GET, "/admin/v1/ring/changes", TOKEN, to -> to.ring()::history),
            route(POST, "/admin/v1/ring/changes", TOKEN, to -> to.ring()::change),
            route(DELETE, "/admin/v1/ring/changes/{id}", TOKEN, Route::text, to -> to.ring()::cancel),
            route(PATCH, "/admin/v1/ring/settings", TOKEN, to -> to.ring()::changeSettings),
            route(POST, "/admin/v1/ring/split", TOKEN, to -> to.ring()::split),
            route(POST, "/admin/v1/nodes/{id}/retire", TOKEN, Route::member, to -> to.ring()::retire),
            route(POST, "/admin/v1/operator/sessions", TOKEN, to -> to.authority()::openSession),
            route(POST, "/admin/v1/buckets", TOKEN, to -> to.authority()::declareBucket),
            route(PUT, "/admin/v1/buckets/{name}", TOKEN, Route::text, to -> to.authority()::alterBucket),
            route(POST, "/admin/v1/shards/{number}/accept-loss", TOKEN, Route::shard, to -> to.authority()::acceptLoss),
            route(POST, "/admin/v1/members/{id}/lost", TOKEN, Route::member, to -> to.authority()::declareLost));

    private Routes() {}
}
