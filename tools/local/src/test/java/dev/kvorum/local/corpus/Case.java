package dev.kvorum.local.corpus;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One validation test case: a KVCluster that is created or updated, with the recorded answer of a real API server.
 *
 * @param row the case's line in its file
 * @param before the object to create, with the status that it should have
 * @param after the object after the update; null if the case tests the creation
 * @param answers the errors that the real API server reported, sorted; empty if it accepted the object
 */
record Case(String row, ObjectNode before, @Nullable ObjectNode after, List<String> answers) {

    /**
     * The recorded errors without the redundant ones. A real API server reports a value of the wrong type several
     * times, in different words.
     */
    List<String> answersSaidOnce() {
        return answers.stream()
                .filter(answer -> !answer.startsWith(".spec.replicas: "))
                .filter(answer -> !answer.endsWith(" must validate at least one schema (anyOf)"))
                .filter(answer -> !answer.endsWith(" must be an object for an array of list-type map"))
                .filter(answer -> !isImplied(answer))
                .toList();
    }

    private boolean isImplied(String answer) {
        return answers.contains(answer.replace("must be of type integer:", "must be of type integer,string:"))
                && answer.contains("must be of type integer:");
    }

    boolean isRefused() {
        return !answers.isEmpty();
    }

    @Override
    public String toString() {
        return row;
    }
}
