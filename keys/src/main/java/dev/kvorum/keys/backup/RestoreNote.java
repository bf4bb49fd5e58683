package dev.kvorum.keys.backup;

import java.util.regex.Pattern;

/**
 * The words with which the authority ends a restore into a running cluster. They are part of its state, and so never
 * change. Nodes, operator and command all judge a restore by them, because nodes of 0.4.0 call most omissions
 * completed.
 */
public record RestoreNote(String text) {

    /** Below feature level 22, nodes do not compare the keys that they keep. */
    private static final Pattern KEPT = Pattern.compile("NOT all data is back|keys exist already, and were kept$");

    /** Keys that have expired since are not missing, because they would be gone without the mistake too. */
    private static final Pattern MISSING = Pattern.compile("the backup has no key|not fit the bucket|had siblings"
            + "|function librar(y was|ies were) not restored|the backup is partial");

    /** Whether the target lacks something that was asked for. */
    public boolean leavesDataOut() {
        return KEPT.matcher(text).find() || MISSING.matcher(text).find();
    }

    /** Whether data was left out, but only because the target has other values under the same keys. */
    public boolean isMerge() {
        return KEPT.matcher(text).find() && !MISSING.matcher(text).find();
    }
}
