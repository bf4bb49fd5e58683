package dev.kvorum.local.schema;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;

/**
 * One error in an object, worded as the Kubernetes API words it.
 *
 * @param path the field, such as {@code spec.zones[0].name}
 * @param reason the machine-readable reason
 * @param detail the rest of the message, after the reason's own text
 */
public record FieldError(String path, Reason reason, String detail) {

    /** The text that the API server shows as path if an error concerns the whole object. */
    public static final String ROOT = "<nil>";

    /**
     * The reasons that a schema or a rule can give, as in {@code metav1.CauseType}, with the text at the start of their
     * messages.
     */
    public enum Reason {
        REQUIRED("FieldValueRequired", "Required value"),
        INVALID("FieldValueInvalid", "Invalid value"),
        TYPE_INVALID("FieldValueTypeInvalid", "Invalid value"),
        NOT_SUPPORTED("FieldValueNotSupported", "Unsupported value"),
        DUPLICATE("FieldValueDuplicate", "Duplicate value"),
        FORBIDDEN("FieldValueForbidden", "Forbidden"),
        TOO_LONG("FieldValueTooLong", "Too long"),
        TOO_MANY("FieldValueTooMany", "Too many");

        private final String code;
        private final String words;

        Reason(String code, String words) {
            this.code = code;
            this.words = words;
        }

        public String code() {
            return code;
        }

        /**
         * Whether a schema error of this kind makes the API server skip the object's CEL validation rules. After such
         * an error, a value may lack the type or size that those rules rely on.
         */
        boolean isBlocking() {
            return switch (this) {
                case REQUIRED, TYPE_INVALID, NOT_SUPPORTED, TOO_LONG, TOO_MANY -> true;
                case INVALID, DUPLICATE, FORBIDDEN -> false;
            };
        }
    }

    /** The message that the API server adds when it has not evaluated the CEL rules because of other errors. */
    public static FieldError rulesNotChecked() {
        return new FieldError(
                ROOT,
                Reason.INVALID,
                "null: some validation rules were not checked because the object was invalid;"
                        + " correct the existing errors"
                        + " to complete validation");
    }

    /**
     * Whether the CEL validation rules should still run on an object with these schema errors. They are skipped after
     * errors such as a wrong type or a missing required field.
     */
    public static boolean leaveRulesMeaningful(List<FieldError> errors) {
        return errors.stream().noneMatch(error -> error.reason.isBlocking());
    }

    public static FieldError invalid(String path, JsonNode value, String message) {
        return new FieldError(path, Reason.INVALID, shown(value) + ": " + message);
    }

    public static FieldError required(String path, String message) {
        return new FieldError(path, Reason.REQUIRED, message);
    }

    public static FieldError forbidden(String path, String message) {
        return new FieldError(path, Reason.FORBIDDEN, message);
    }

    /** The message without the path of the field: {@code Invalid value: 3: must be a power of two}. */
    public String message() {
        return detail.isEmpty() ? reason.words : reason.words + ": " + detail;
    }

    @Override
    public String toString() {
        return path.isEmpty() ? message() : path + ": " + message();
    }

    /**
     * The wrong value as the message shows it. For an object or list only the type is shown, as by the API server, so
     * that the message stays readable.
     */
    static String shown(JsonNode value) {
        if (value.isObject()) {
            return "\"object\"";
        }
        if (value.isArray()) {
            return "\"array\"";
        }
        return value.toString();
    }
}
