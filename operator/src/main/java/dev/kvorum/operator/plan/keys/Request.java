package dev.kvorum.operator.plan.keys;

import dev.kvorum.operator.desired.KeySet;
import dev.kvorum.operator.desired.Stamp;
import dev.kvorum.operator.observe.Observed;
import java.util.Optional;

/** What a person asks for by an annotation of the KVCluster. Each new text of the annotation is answered once. */
enum Request {
    REPLACE_PEER_KEY("replace-peer-key"),
    RENEW_CERTIFICATE("renew-certificate"),
    REPLACE_CA("replace-ca"),
    SWITCH_CA("switch-ca");

    private final String word;

    Request(String word) {
        this.word = word;
    }

    boolean isOpen(Observed seen, KeySet set) {
        return asked(seen).filter(text -> !text.equals(set.notes().get(word))).isPresent();
    }

    KeySet answered(Observed seen, KeySet set) {
        return asked(seen).map(text -> set.noting(word, text)).orElse(set);
    }

    private Optional<String> asked(Observed seen) {
        return Optional.ofNullable(seen.keys().annotations().get("kvorum.dev/" + word))
                .map(Stamp::hash);
    }
}
