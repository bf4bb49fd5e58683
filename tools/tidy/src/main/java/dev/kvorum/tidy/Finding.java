package dev.kvorum.tidy;

/**
 * One place in the checkout that breaks a rule.
 *
 * @param path relative to the root of the checkout, with slashes
 * @param line counted from 1; 0 if the finding concerns the whole file
 * @param message what is wrong and what to do instead
 */
record Finding(String path, int line, String message) {

    @Override
    public String toString() {
        return line == 0 ? path + ": " + message : path + ":" + line + ": " + message;
    }
}
