package dev.kvorum.cli.manage;

import picocli.CommandLine.Option;

/** The option of all commands that begin a job. */
final class Waiting {

    @Option(names = "--no-wait", description = "Do not wait for the job to finish.")
    boolean returnsAtOnce;
}
