package dev.kvorum.charts.stand;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.kvorum.local.json.Json;
import dev.kvorum.local.objects.DeleteOptions;
import java.util.Optional;

/** A handle on one KVUser in the namespace of its cluster. Its calls are not checked against permissions. */
public record StandUser(StandCluster cluster, String name) {

    private static final String USERS = "kvusers.kvorum.dev";

    /** Creates the KVUser on the bucket {@code default}, with these further fields in its spec. */
    public StandUser create(String fields) {
        return createWith("defaultBucket: default\n" + fields);
    }

    public StandUser createWithOwnRedis() {
        return createWith("redis: true");
    }

    private StandUser createWith(String fields) {
        ObjectNode user = Json.object();
        user.putObject("metadata").put("namespace", cluster.namespace()).put("name", name);
        String spec = "cluster: {name: " + cluster.name() + "}\n" + fields;
        user.set("spec", Json.parseDocuments(spec).getFirst());
        cluster.user().create(USERS, user);
        return this;
    }

    /** Sets a text field of the object at this JSON pointer. */
    public void set(String pointer, String field, String text) {
        cluster.user().edit(USERS, live().orElseThrow(), now -> {
            now.withObject(pointer).put(field, text);
        });
    }

    public void delete() {
        cluster.user().delete(USERS, live().orElseThrow(), DeleteOptions.plain());
    }

    public Optional<ObjectNode> live() {
        return cluster.user().find(USERS, cluster.namespace(), name);
    }

    /** The reason of the condition Ready; empty without a status. */
    public String reason() {
        return live().orElseThrow().at("/status/conditions/0/reason").asText();
    }

    /** One value of the binding, in Base64; empty if there is none. */
    public String bound(String key) {
        return cluster.user()
                .find("secrets", cluster.namespace(), name + "-kvuser")
                .map(secret -> secret.path("data").path(key).asText())
                .orElse("");
    }
}
