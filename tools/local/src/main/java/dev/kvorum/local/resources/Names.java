package dev.kvorum.local.resources;

import java.util.List;

/** The names of a resource type, as kubectl and the paths of the API use them. */
public record Names(String plural, String singular, String kind, List<String> shortNames, List<String> categories) {

    /** The names of a built-in type. Its singular and plural follow from the kind. */
    static Names of(String kind, String... shortNames) {
        String singular = kind.toLowerCase(java.util.Locale.ROOT);
        String plural = singular.endsWith("s") || singular.endsWith("ss")
                ? singular + (singular.endsWith("ss") ? "es" : "")
                : singular.endsWith("y") ? singular.substring(0, singular.length() - 1) + "ies" : singular + "s";
        return new Names(plural, singular, kind, List.of(shortNames), List.of());
    }

    Names in(String category) {
        return new Names(plural, singular, kind, shortNames, List.of(category));
    }
}
