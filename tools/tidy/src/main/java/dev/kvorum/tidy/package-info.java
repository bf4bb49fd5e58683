/**
 * Lint checks for the whole repository, run as tests: names, sizes, words, scripts and dependencies between packages.
 * Further tests prove that each check of the build fails when it should.
 *
 * <p>A {@link dev.kvorum.tidy.Rule} is a pure function from the repository's files ({@link dev.kvorum.tidy.Tree}) to
 * findings, so its test can pass it a violation as a string. {@code TidyTest} runs all rules over the repository, and
 * {@code LayersTest} checks the compiled classes of all modules. {@code BuildChecksIT} builds small modules with
 * deliberate violations, using the repository's POMs. This package imports only the JDK with its compiler API, JSpecify
 * and ArchUnit.
 */
@NullMarked
package dev.kvorum.tidy;

import org.jspecify.annotations.NullMarked;
