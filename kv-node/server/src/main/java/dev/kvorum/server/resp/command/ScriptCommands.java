package dev.kvorum.server.resp.command;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kvorum.core.access.Access;
import dev.kvorum.core.access.User;
import dev.kvorum.core.redis.ScriptTexts;
import dev.kvorum.core.redis.Scripts;
import dev.kvorum.core.redis.Spec;
import dev.kvorum.core.redis.table.Specs;
import dev.kvorum.core.resp.Answer;
import dev.kvorum.core.resp.ScriptWords;
import dev.kvorum.core.resp.Words;
import dev.kvorum.core.ring.BucketTraits;
import dev.kvorum.core.ring.Feature;
import dev.kvorum.server.door.CurrentRing;
import dev.kvorum.server.resp.connection.Arguments;
import dev.kvorum.server.resp.connection.Need;
import dev.kvorum.server.resp.connection.Needs;
import dev.kvorum.server.resp.connection.RespConnection;
import dev.kvorum.server.resp.tools.ClusterScripts;
import dev.kvorum.server.resp.wire.Reply;
import dev.kvorum.server.script.NodeScripts;
import dev.kvorum.server.script.TextCache;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Remembers the scripts that pass this node, and forwards their texts in place of their SHA-1. All nodes are asked for
 * an unknown SHA-1. If none has it, or below feature level 16, it goes to the home as it is.
 */
record ScriptCommands(KeyCommands keys, NodeScripts scripts, ClusterScripts cluster) {

    static final Set<String> NAMES =
            Set.of("eval", "evalsha", "eval_ro", "evalsha_ro", "script", "fcall", "fcall_ro", "function");

    /** The home also requires the rights on all keys for a change. */
    static final Needs FUNCTION =
            Needs.of(Need.CLEAR).with(Need.CLEAR, "load", "delete", "flush").with(Need.LIST, "list", "kill");

    void run(RespConnection connection, Arguments arguments) {
        CurrentRing.Bucket bucket = keys.bucket(connection);
        Words words = arguments.words(connection);
        if (!bucket.scripts()) {
            connection.refuse(Scripts.forbiddenIn(bucket.name()).line());
        } else if (!hasAnyRight(
                connection,
                bucket,
                (words.is(0, "SCRIPT") && words.is(1, "FLUSH")) || isKill(words) ? Access.WRITE : Access.READ)) {
            connection.refuse("NOPERM this user has no permissions to run this command in bucket " + bucket.name());
        } else if (isKill(words) && !connection.session().isQueueing() && bucket.crossSlot()) {
            cluster.kill(connection, bucket.number());
        } else if (isKill(words) && !connection.session().isQueueing() && scripts.kill(bucket.number())) {
            connection.session().reply(Reply.of(Answer.OK));
        } else if (words.is(0, "SCRIPT") && words.is(1, "LOAD") && words.size() == 3) {
            load(connection, bucket, words);
        } else if (words.is(0, "SCRIPT") && asksAllNodes(connection, bucket)) {
            scriptOfCluster(connection, bucket, words);
        } else if (words.is(0, "SCRIPT")) {
            script(connection, bucket, words);
        } else if (words.is(0, "FUNCTION")) {
            function(connection, bucket, words);
        } else if (words.name().startsWith("FCALL")) {
            forward(connection, bucket, words);
        } else if (words.name().startsWith("EVALSHA")) {
            withText(connection, bucket, words, 1, () -> evalsha(connection, bucket, words));
        } else if (words.get(1).length > BucketTraits.MAX_PAIR_BYTES) {
            connection.refuse("ERR value_too_large a script has at most " + BucketTraits.MAX_PAIR_BYTES + " bytes");
        } else {
            String sha = ScriptTexts.sha(words.get(1));
            eval(connection, bucket, words, sha, scripts.texts().cache(bucket.number(), sha, words.get(1)));
        }
    }

    private static boolean asksAllNodes(RespConnection connection, CurrentRing.Bucket bucket) {
        return bucket.crossSlot() || has(connection, Feature.CROSS_SLOT);
    }

    private static boolean has(RespConnection connection, Feature feature) {
        CurrentRing founded = connection.choices().founded();
        return founded != null && founded.has(feature);
    }

    private static boolean isKill(Words words) {
        return (words.is(0, "SCRIPT") || words.is(0, "FUNCTION")) && words.is(1, "KILL");
    }

    /** A command without keys passes the check of keys, but takes time in the bucket and changes its texts. */
    private static boolean hasAnyRight(RespConnection connection, CurrentRing.Bucket bucket, Access access) {
        User user = connection.admission().visitor().user();
        return user == null || !user.rights().prefixes(access, bucket.name()).isEmpty();
    }

    private static void function(RespConnection connection, CurrentRing.Bucket bucket, Words words) {
        if (connection.session().isQueueing() && !bucket.oneSlot()) {
            connection.refuse(
                    "ERR FUNCTION inside a transaction needs a bucket with oneSlot: true; send it before MULTI");
            return;
        }
        Spec spec = Objects.requireNonNull(Specs.named("FUNCTION"));
        if (words.is(1, "LIST") || words.is(1, "KILL")) {
            spec = spec.group()
                    .read(spec.name(), spec.arity(), spec.summary(), spec.body())
                    .on(spec.places());
        }
        connection.session().call(bucket, spec, words);
    }

    private void withText(RespConnection connection, CurrentRing.Bucket bucket, Words words, int shaAt, Runnable rest) {
        String sha = words.text(shaAt);
        if (asksAllNodes(connection, bucket) && scripts.texts(bucket.number()).get(sha) == null) {
            cluster.fetch(connection, bucket.number(), sha, words.sizeBytes(), rest);
        } else {
            rest.run();
        }
    }

    /** The home compiles the script, and answers. */
    private void load(RespConnection connection, CurrentRing.Bucket bucket, Words words) {
        TextCache texts = scripts.texts();
        byte[] text = words.get(2);
        String sha = ScriptTexts.sha(text);
        boolean isNew = !texts.isLoaded(bucket.number(), sha);
        if (!texts.load(bucket.number(), sha, text)) {
            connection.refuse("ERR value_too_large the loaded scripts of bucket " + bucket.name() + " may have "
                    + texts.maxLoadedBytes(bucket.number())
                    + " bytes together: use SCRIPT FLUSH, and pass values as arguments, not in the text");
        } else if (isNew && has(connection, Feature.SHARED_SCRIPTS)) {
            cluster.load(connection, bucket.number(), text, () -> forward(connection, bucket, words));
        } else {
            forward(connection, bucket, words);
        }
    }

    private void scriptOfCluster(RespConnection connection, CurrentRing.Bucket bucket, Words words) {
        if (words.is(1, "EXISTS") && words.size() > 2) {
            List<String> shas =
                    IntStream.range(2, words.size()).mapToObj(words::text).toList();
            ScriptTexts texts = scripts.texts(bucket.number());
            if (shas.stream().allMatch(sha -> texts.get(sha) != null)) {
                connection.session().reply(Reply.of(texts.exists(words)));
            } else {
                cluster.exists(connection, bucket.number(), shas);
            }
        } else if (words.is(1, "SHOW") && words.size() == 3) {
            withText(connection, bucket, words, 2, () -> script(connection, bucket, words));
        } else if (words.is(1, "FLUSH")
                && scripts.texts(bucket.number()).flush(words).equals(Answer.OK)) {
            if (bucket.crossSlot()) {
                cluster.flush(connection, bucket.number());
            } else {
                cluster.flush(connection, bucket.number(), () -> forward(connection, bucket, words));
            }
        } else {
            script(connection, bucket, words);
        }
    }

    private void evalsha(RespConnection connection, CurrentRing.Bucket bucket, Words words) {
        byte[] text = scripts.texts(bucket.number()).get(words.text(1));
        if (text != null) {
            eval(connection, bucket, words, words.text(1).toLowerCase(Locale.ROOT), text);
        } else if (connection.choices().options().id() != null) {
            // A receipt holds a hash of the words, so all attempts must travel in the same form.
            throw Scripts.unknown();
        } else {
            forward(connection, bucket, words);
        }
    }

    private static void eval(
            RespConnection connection, CurrentRing.Bucket bucket, Words words, String sha, byte[] text) {
        boolean isShared = has(connection, Feature.SHARED_SCRIPTS);
        List<byte[]> all = new ArrayList<>(words.all());
        if (words.name().contains("SHA")) {
            all.set(0, words.name().replace("SHA", "").getBytes(UTF_8));
        }
        all.set(1, isShared ? sha.getBytes(UTF_8) : text);
        var call = new Words(all, words.protocol());
        forward(connection, bucket, isShared ? ScriptWords.of(call, text) : call);
    }

    private void script(RespConnection connection, CurrentRing.Bucket bucket, Words words) {
        ScriptTexts texts = scripts.texts(bucket.number());
        // Only with one slot does every EVALSHA go to the home that SCRIPT goes to, so only then does its answer help.
        boolean asksHome = bucket.oneSlot() && words.size() > 2 && texts.get(words.text(2)) == null;
        if (!asksHome && (words.is(1, "EXISTS") || words.is(1, "SHOW"))) {
            connection.session().reply(Reply.of(words.is(1, "SHOW") ? texts.show(words) : texts.exists(words)));
            return;
        }
        if (words.is(1, "FLUSH")) {
            texts.flush(words);
        }
        forward(connection, bucket, words);
    }

    private static void forward(RespConnection connection, CurrentRing.Bucket bucket, Words words) {
        connection.session().call(bucket, Objects.requireNonNull(Specs.named(words.name())), words);
    }
}
