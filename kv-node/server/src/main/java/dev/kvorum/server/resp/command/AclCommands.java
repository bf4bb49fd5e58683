package dev.kvorum.server.resp.command;

import dev.kvorum.core.access.Access;
import dev.kvorum.core.access.Right;
import dev.kvorum.core.access.User;
import dev.kvorum.server.resp.connection.Arguments;
import dev.kvorum.server.resp.connection.CommandTable;
import dev.kvorum.server.resp.connection.Need;
import dev.kvorum.server.resp.connection.Needs;
import dev.kvorum.server.resp.connection.RespConnection;
import dev.kvorum.server.resp.wire.Refusal;
import dev.kvorum.server.resp.wire.Reply;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The subcommands of {@code ACL} that change nothing. A user learns only about itself. */
record AclCommands(Supplier<CommandTable> table) {

    static final Needs ACL = Needs.of(Need.LOGIN).with(Need.LOGIN, "whoami", "users", "list", "cat", "genpass", "help");

    private static final int MAX_PASSWORD_BITS = 4_096;
    private static final SecureRandom PASSWORDS = new SecureRandom();
    private static final String HELP = """
            ACL WHOAMI, ACL USERS: the user of this connection.
            ACL LIST: that user, with its permissions in the connection's bucket.
            ACL CAT [category]: the categories of commands, or the commands of one.
            ACL GENPASS [bits]: a random password.
            Users are managed by KVUser resources, or through the admin API.""";

    void acl(RespConnection connection, Arguments arguments) {
        String user = connection.admission().userName();
        connection.reply(
                switch (arguments.word(1) + ' ' + (arguments.count() - 2)) {
                    case "whoami 0" -> Reply.bulk(user);
                    case "users 0" -> texts(Stream.of(user));
                    case "list 0" -> texts(Stream.of("user " + user + " on" + rules(connection) + " +@all"));
                    case "cat 0" -> texts(categories());
                    case "cat 1" -> commandsOf(arguments);
                    case "genpass 0" -> password(256);
                    case "genpass 1" -> password(arguments.number(2));
                    case "help 0" -> texts(HELP.lines());
                    default -> throw ACL.refusal(arguments);
                });
    }

    private static String rules(RespConnection connection) {
        User user = connection.admission().visitor().user();
        return user == null
                ? " nopass ~* &*"
                : user.rights().onKeys().stream()
                        .filter(right ->
                                right.bucket().equals(connection.choices().bucketName()))
                        .map(AclCommands::rule)
                        .collect(Collectors.joining());
    }

    /** Clients split the line at blanks, so a blank in a prefix is shown as any character. */
    private static String rule(Right right) {
        String pattern = right.prefix().replaceAll("[*?\\[\\]\\\\]", "\\\\$0").replaceAll("[\\s\\p{Cntrl}]", "?") + '*';
        String only = right.allowed().size() > 1 ? "" : right.allowed().contains(Access.READ) ? "%R" : "%W";
        return " " + only + '~' + pattern + " &" + pattern;
    }

    private Stream<String> categories() {
        return table.get().all().stream()
                .flatMap(CommandReplies::categories)
                .distinct()
                .sorted();
    }

    private Reply commandsOf(Arguments arguments) {
        String category = arguments.word(2);
        if (categories().noneMatch(category::equals)) {
            throw new Refusal("ERR Unknown category " + arguments.shown(2));
        }
        return texts(CommandReplies.names(
                table.get(), command -> CommandReplies.categories(command).anyMatch(category::equals)));
    }

    private static Reply password(long bits) {
        if (bits < 1 || bits > MAX_PASSWORD_BITS) {
            throw new Refusal("ERR ACL GENPASS argument must be the number of bits for the output password, a positive"
                    + " number up to " + MAX_PASSWORD_BITS);
        }
        byte[] random = new byte[Math.ceilDiv((int) bits, 8)];
        PASSWORDS.nextBytes(random);
        return Reply.bulk(HexFormat.of().formatHex(random).substring(0, Math.ceilDiv((int) bits, 4)));
    }

    private static Reply texts(Stream<String> texts) {
        return Reply.array(texts.map(Reply::bulk).toList());
    }
}
