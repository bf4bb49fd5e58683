package dev.kvorum.cli.bucket;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.kvorum.cli.connection.Answer;
import dev.kvorum.cli.connection.Request;
import dev.kvorum.cli.output.FailedException;
import dev.kvorum.cli.output.Json;
import java.util.List;
import java.util.Map;
import java.util.Stack;
import picocli.CommandLine.IParameterPreprocessor;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;

/** A command on one key. */
abstract class KeyCommand extends BucketCommand {

    @Parameters(index = "0", paramLabel = "KEY", description = "The key.")
    String key = "";

    /**
     * Where there are only as many words as parameters, a dash begins no option: {@code put wind -north}. The long name
     * of an option still does, or {@code put key --ttl=1h} would store it as the value.
     */
    static final class Verbatim implements IParameterPreprocessor {
        @Override
        @SuppressWarnings("JdkObsolete") // The Stack is picocli's.
        public boolean preprocess(Stack<String> words, CommandSpec command, ArgSpec none, Map<String, Object> state) {
            if (words.size() == command.positionalParameters().size()
                    && !words.peek().matches("-h|--help|--")
                    && words.stream()
                            .noneMatch(word -> word.startsWith("--")
                                    && command.optionsMap().containsKey(word.split("=", 2)[0]))) {
                words.push("--");
            }
            return false;
        }
    }

    final Request onKey(String method) {
        return request(method, "keys/" + Request.escape(key)).repeatable();
    }

    final void write(Request request) {
        Answer answer = accepted(connection().send(request));
        if (terminal().isJson()) {
            terminal().line(document(answer).toPrettyString());
        }
    }

    final Answer accepted(Answer answer) {
        if (answer.status() == 300) {
            throw new FailedException(key + " has several concurrent values (siblings); --output json shows them");
        } else if (answer.status() > 300) {
            throw new FailedException(answer.code().equals("not_found") ? "no value under " + key : answer.detail());
        }
        return answer;
    }

    final ObjectNode document(Answer answer) {
        ObjectNode document = Json.object().put("key", key);
        for (String header : List.of("etag", "kvorum-context", "kvorum-revision", "kvorum-kind")) {
            answer.headers().firstValue(header).ifPresent(text -> document.put(header.replace("kvorum-", ""), text));
        }
        return document;
    }
}
