package dev.kvorum.core.authority;

import dev.kvorum.core.authority.command.CommandResult;
import dev.kvorum.core.authority.rules.LawBook;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;

/** Checks that each client gets the answer that its command produced in the Raft log. */
final class Tickets {

    private final Map<Long, Long> sessions = new TreeMap<>();
    private int answered;

    int answered() {
        return answered;
    }

    void onAnswer(long ticket, CommandResult answer, CommandResult ofTheLog) {
        LawBook.law(ofTheLog.equals(answer), "ticket " + ticket + " got another answer than the log's");
        if (answer instanceof CommandResult.SessionOpened(long session)) {
            LawBook.law(sessions.put(ticket, session) == null, "ticket " + ticket + " was answered twice");
            boolean distinct = new TreeSet<>(sessions.values()).size() == sessions.size();
            LawBook.law(distinct, "two operators got session " + session);
        }
        answered++;
    }
}
