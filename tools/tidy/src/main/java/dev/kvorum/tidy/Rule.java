package dev.kvorum.tidy;

import java.util.List;

/** A lint rule for this repository. It takes the repository's files and returns every place that breaks the rule. */
@FunctionalInterface
interface Rule {

    List<Finding> check(Tree tree);
}
