package dev.kvorum.cli.inspect;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.kvorum.cli.frame.ClusterCommand;
import dev.kvorum.cli.kube.OperatorPort;
import dev.kvorum.cli.output.Json;
import dev.kvorum.cli.output.Text;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.Callable;
import java.util.zip.ZipOutputStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Writes a {@link Report} into a new file. */
@Command(
        name = "report",
        description =
                "Write a support bundle of resources, events, logs and node state, without Secrets, keys or values.")
public final class ReportCommand extends ClusterCommand implements Callable<Integer> {

    @Option(names = "--file", paramLabel = "FILE", description = "The output file. Default: kvorum-report-TIME.zip.")
    Path file =
            Path.of("kvorum-report-" + Text.moment(System.currentTimeMillis()).replaceAll("[-:]", "") + ".zip");

    @Option(
            names = "--operator-namespace",
            paramLabel = "NAME",
            description = "The operator's namespace, for its logs. Default: kvorum-system.")
    String operatorNamespace = OperatorPort.USUAL_NAMESPACE;

    @Override
    public Integer call() throws IOException {
        JsonNode status = Overview.of(connection());
        ObjectNode result = Json.object().put("file", file.toString());
        ArrayNode missing = result.putArray("missing");
        OutputStream out = Files.newOutputStream(file, StandardOpenOption.CREATE_NEW);
        try (var zip = new ZipOutputStream(out)) {
            new Report(connection(), zip, terminal())
                    .write(status, operatorNamespace)
                    .forEach(missing::add);
        } catch (IOException | RuntimeException e) {
            Files.deleteIfExists(file);
            throw e;
        }
        String lack = missing.isEmpty()
                ? ""
                : " Its missing.txt names " + missing.size() + " parts that could not be collected.";
        terminal().show(result, _ -> "Wrote " + file + "." + lack);
        return missing.isEmpty() ? 0 : 1;
    }
}
