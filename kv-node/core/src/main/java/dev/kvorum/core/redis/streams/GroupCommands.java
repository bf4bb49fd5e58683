package dev.kvorum.core.redis.streams;

import dev.kvorum.core.redis.Keyspace;
import dev.kvorum.core.redis.Spec;
import dev.kvorum.core.resp.Answer;
import dev.kvorum.core.resp.CommandError;
import dev.kvorum.core.resp.Words;

/** The subcommands of {@code XGROUP}. Word 2 is the key, and word 3 the group. */
final class GroupCommands {

    static final Spec.Body XGROUP = Subcommand.choosing(
            new Subcommand(
                    "CREATE",
                    -5,
                    "<key> <group> <id|$> [MKSTREAM] [ENTRIESREAD <count>]",
                    "Creates a group that reads the entries after the id.",
                    GroupCommands::create),
            new Subcommand(
                    "SETID",
                    -5,
                    "<key> <group> <id|$> [ENTRIESREAD <count>]",
                    "Sets the id after which the group reads.",
                    GroupCommands::setId),
            new Subcommand("DESTROY", 4, "<key> <group>", "Deletes the group.", GroupCommands::destroy),
            new Subcommand(
                    "CREATECONSUMER",
                    5,
                    "<key> <group> <consumer>",
                    "Creates a consumer.",
                    GroupCommands::createConsumer),
            new Subcommand(
                    "DELCONSUMER",
                    5,
                    "<key> <group> <consumer>",
                    "Deletes a consumer. Its entries are no longer pending.",
                    GroupCommands::deleteConsumer));

    private record Options(boolean mayCreateStream, long entriesRead) {

        static Options of(Words words) {
            boolean mayCreateStream = false;
            long entriesRead = Lag.UNKNOWN;
            for (int at = 5; at < words.size(); at++) {
                if (words.is(1, "CREATE") && words.is(at, "MKSTREAM")) {
                    mayCreateStream = true;
                } else if (words.is(at, "ENTRIESREAD") && at + 1 < words.size()) {
                    entriesRead = words.integer(++at);
                } else {
                    throw Subcommand.syntax(words);
                }
                if (entriesRead < Lag.UNKNOWN) {
                    throw new CommandError("ERR value for ENTRIESREAD must be positive or -1");
                }
            }
            return new Options(mayCreateStream, entriesRead);
        }
    }

    private GroupCommands() {}

    private static Answer create(Keyspace keyspace, Words words) {
        Options options = Options.of(words);
        StreamLog log = options.mayCreateStream ? StreamLog.of(keyspace, words.get(2)) : stream(keyspace, words);
        StreamId id = words.is(4, "$") ? log.header().last() : StreamId.parse(words.text(4));
        if (ConsumerGroup.find(log, words.get(3)) != null) {
            throw new CommandError("BUSYGROUP Consumer Group name already exists");
        }
        ConsumerGroup.create(log, words.get(3), id, options.entriesRead);
        keyspace.notify('t', "xgroup-create", words.get(2));
        return Answer.OK;
    }

    private static Answer setId(Keyspace keyspace, Words words) {
        Options options = Options.of(words);
        ConsumerGroup group = ConsumerGroup.ofSubcommand(stream(keyspace, words), words);
        StreamId id = switch (words.text(4)) {
            case "$" -> group.log.header().last();
            case "-" -> StreamId.LOWEST;
            case "+" -> StreamId.HIGHEST;
            default -> StreamId.parse(words.text(4));
        };
        group.moveTo(id, options.entriesRead);
        keyspace.notify('t', "xgroup-setid", words.get(2));
        keyspace.wake(words.get(2));
        return Answer.OK;
    }

    private static Answer destroy(Keyspace keyspace, Words words) {
        ConsumerGroup group = ConsumerGroup.find(stream(keyspace, words), words.get(3));
        if (group == null) {
            return Answer.ZERO;
        }
        group.destroy();
        keyspace.notify('t', "xgroup-destroy", words.get(2));
        keyspace.wake(words.get(2));
        return Answer.ONE;
    }

    private static Answer createConsumer(Keyspace keyspace, Words words) {
        ConsumerGroup group = ConsumerGroup.ofSubcommand(stream(keyspace, words), words);
        if (group.consumer(words.get(4)) != null) {
            return Answer.ZERO;
        }
        group.join(keyspace, words.get(2), words.get(4));
        return Answer.ONE;
    }

    private static Answer deleteConsumer(Keyspace keyspace, Words words) {
        ConsumerGroup group = ConsumerGroup.ofSubcommand(stream(keyspace, words), words);
        GroupConsumer consumer = group.consumer(words.get(4));
        if (consumer == null) {
            return Answer.ZERO;
        }
        long pending = group.remove(consumer);
        keyspace.notify('t', "xgroup-delconsumer", words.get(2));
        return Answer.integer(pending);
    }

    private static StreamLog stream(Keyspace keyspace, Words words) {
        StreamLog log = StreamLog.of(keyspace, words.get(2));
        if (!log.exists()) {
            throw new CommandError("ERR The XGROUP subcommand requires the key to exist. Note that for CREATE you may"
                    + " want to use the MKSTREAM option to create an empty stream automatically.");
        }
        return log;
    }
}
