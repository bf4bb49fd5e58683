package dev.kvorum.local.cel;

/**
 * A validation rule of a CustomResourceDefinition does not compile. The message names the schema path, the rule, and
 * the place in the rule.
 */
public final class InvalidRuleException extends RuntimeException {

    private static final long serialVersionUID = 1;

    InvalidRuleException(String path, String rule, String reason) {
        super(path + ": compilation failed: " + reason + " in rule: " + rule);
    }
}
