package dev.kvorum.cli.manage;

import com.fasterxml.jackson.databind.JsonNode;
import dev.kvorum.cli.frame.Subcommand;
import dev.kvorum.cli.kube.Kind;
import dev.kvorum.cli.kube.Resources;
import dev.kvorum.cli.output.FailedException;
import dev.kvorum.cli.output.Json;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Approves a ring change. The user names the plan, so that none is approved unseen. */
@Command(name = "approve", description = "Approve the pending rebalancing plan when rebalance.approval is Manual.")
public final class ApproveCommand extends Subcommand implements Runnable {

    private static final Pattern WAITING = Pattern.compile("approved-plan=([^`]+)` approves (.*)");

    @Parameters(
            arity = "0..1",
            paramLabel = "PLAN",
            description = "The plan's name. Without it, the plan is only shown.")
    String plan = "";

    @Override
    public void run() {
        Matcher waiting =
                WAITING.matcher(Json.text(Resources.condition(resources().cluster(), "ScalingLimited"), "message"));
        if (!waiting.find()) {
            throw new FailedException("no plan is waiting for approval");
        } else if (!waiting.group(1).equals(plan)) {
            throw new FailedException(
                    "nothing was done; `kvorum approve " + waiting.group(1) + "` approves " + waiting.group(2));
        }
        JsonNode done = resources().annotate(Kind.KVCLUSTERS, resources().name(), "approved-plan", plan);
        resources().requireUnpaused();
        terminal().show(done, _ -> "Approved " + waiting.group(2));
    }
}
