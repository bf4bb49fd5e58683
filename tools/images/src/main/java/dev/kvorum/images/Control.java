package dev.kvorum.images;

/**
 * The record that describes a Debian package, as in dpkg's database.
 *
 * @param text lines of the form {@code Name: value}
 */
record Control(String text) {

    String name() {
        return field("Package");
    }

    String version() {
        return field("Version");
    }

    /** The first line of a field, or the empty string if the record lacks it. */
    String field(String name) {
        return text.lines()
                .filter(line -> line.startsWith(name + ":"))
                .map(line -> line.substring(name.length() + 1).strip())
                .findFirst()
                .orElse("");
    }
}
