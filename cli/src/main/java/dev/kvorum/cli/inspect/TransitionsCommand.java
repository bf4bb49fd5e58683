package dev.kvorum.cli.inspect;

import com.fasterxml.jackson.databind.JsonNode;
import dev.kvorum.cli.connection.Request;
import dev.kvorum.cli.frame.ClusterCommand;
import dev.kvorum.cli.output.FailedException;
import dev.kvorum.cli.output.Json;
import dev.kvorum.cli.output.MisuseException;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Shows, follows or cancels the running ring change, or lists the past ones. */
@Command(name = "transitions", description = "Show the progress of the running ring change (rebalancing).")
public final class TransitionsCommand extends ClusterCommand implements Runnable {

    @Option(names = "--watch", description = "Print a line each second until it ends.")
    boolean watches;

    @Option(names = "--cancel", description = "Cancel the change, and move shards back to the previous nodes.")
    boolean cancels;

    @Option(names = "--history", description = "List the last 20 changes.")
    boolean listsHistory;

    @Override
    public void run() {
        if (Collections.frequency(List.of(watches, cancels, listsHistory), true) > 1) {
            throw new MisuseException("give only one of --watch, --cancel and --history");
        } else if (watches) {
            watch();
        } else if (cancels) {
            cancel();
        } else if (listsHistory) {
            terminal().show(connection().admin("ring/changes"), ChangeTables::history);
        } else {
            terminal()
                    .show(
                            connection().admin("transitions"),
                            now -> ChangeTables.transitions(now, connection().admin("ring")));
        }
    }

    private void watch() {
        Set<String> seen = new TreeSet<>();
        while (true) {
            JsonNode now = connection().admin("transitions");
            terminal().show(now, ChangeTables::progress);
            if (!now.hasNonNull("change")) {
                break;
            }
            seen.add(Json.text(now, "change", "id"));
            pause();
        }
        for (JsonNode change : Json.items(connection().admin("ring/changes"), "changes")) {
            if (seen.contains(Json.text(change, "id"))
                    && Json.text(change, "state").equals("cancelled")) {
                throw new FailedException("change " + Json.text(change, "id") + " was cancelled");
            }
        }
    }

    private void cancel() {
        String id = Json.text(connection().admin("transitions"), "change", "id");
        if (id.isEmpty()) {
            throw new FailedException("no ring change is running");
        }
        String advice = connection().resources().isEmpty()
                ? ""
                : "Revert the KVCluster too, or the operator will start the change again.";
        JsonNode back =
                connection().send(Request.admin("DELETE", "ring/changes/" + id)).json();
        String text = "Change %s is cancelled; change %s reverts it.%n%s".formatted(id, Json.text(back, "id"), advice);
        terminal().show(back, _ -> text);
    }
}
