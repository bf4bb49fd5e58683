package dev.kvorum.images;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.StreamSupport;

/**
 * Adds to Maven's CycloneDX list what Maven does not know, for {@code tools/release}: each image, its operating system,
 * its Debian packages and its Java runtime. It reads them from the images' archives, so it lists what is shipped.
 */
public final class Sbom {

    private static final String REFERENCE = "bom-ref";

    private final ObjectNode bom;

    private Sbom(ObjectNode bom) {
        this.bom = bom;
    }

    /** Takes Maven's list in JSON, the file to write, and the archives of the images. */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        if (arguments.length < 3) {
            System.err.println("kvorum: the arguments are BOM.json OUT.json ARCHIVE…");
            System.exit(2);
        }
        try {
            List<String> archives = List.of(arguments).subList(2, arguments.length);
            write(Path.of(arguments[0]), archives.stream().map(Path::of).toList(), Path.of(arguments[1]));
        } catch (BuildFailedException e) {
            System.err.println("kvorum: " + e.getMessage());
            System.exit(1);
        }
    }

    static void write(Path list, List<Path> archives, Path out)
            throws BuildFailedException, IOException, InterruptedException {
        var sbom = new Sbom(read(list));
        for (Path archive : archives) {
            sbom.add(ImageContent.read(archive));
        }
        Files.writeString(out, sbom.bom.toPrettyString() + "\n");
    }

    private static ObjectNode read(Path list) throws BuildFailedException {
        try {
            if (new ObjectMapper().readTree(list.toFile()) instanceof ObjectNode bom
                    && bom.path("bomFormat").asText().equals("CycloneDX")) {
                return bom;
            }
            throw new BuildFailedException(list + " is not a CycloneDX file");
        } catch (IOException e) {
            throw new BuildFailedException("cannot read " + list + " as JSON: " + e.getMessage());
        }
    }

    private void add(ImageContent image) {
        String name = image.label("title");
        String container = name + ":" + image.label("version") + " linux/" + image.architecture();
        component(container, "container", name, image.label("version"))
                .put("description", image.label("description") + " (linux/" + image.architecture() + ")");
        JsonNode release = bom.at("/metadata/component/" + REFERENCE);
        if (release.isTextual()) {
            depend(release.asText(), container);
        }

        String distribution = image.variable(DebianFiles.OS_RELEASE, "ID");
        String system = distribution + "-" + image.debianVersion();
        component(system, "operating-system", distribution, image.debianVersion())
                .put("description", image.variable(DebianFiles.OS_RELEASE, "PRETTY_NAME"));
        depend(container, system);

        for (Control each : image.packages()) {
            String purl = purl(each, distribution, system);
            component(purl, "library", each.name(), each.version())
                    .put("description", each.field("Description"))
                    .put("publisher", each.field("Maintainer"))
                    .put("purl", purl);
            depend(container, purl);
        }
        depend(container, runtime(image));
    }

    private String runtime(ImageContent image) {
        String version = image.variable(ImageContent.JAVA_RELEASE, "JAVA_VERSION");
        String purl = "pkg:generic/openjdk@" + encode(version) + "?arch=" + image.architecture();
        component(purl, "platform", "openjdk", version)
                .put("description", "The Java runtime, linked from Debian's package " + JavaRuntime.JDK)
                .put("purl", purl)
                .putArray("licenses")
                .addObject()
                .put("expression", "GPL-2.0-only WITH Classpath-exception-2.0");
        return purl;
    }

    /** Debian files its advisories under the source package, which scanners take from the qualifier "upstream". */
    static String purl(Control control, String distribution, String system) {
        List<String> qualifiers = new ArrayList<>(List.of("arch=" + control.field("Architecture"), "distro=" + system));
        String source = control.field("Source");
        if (!source.isEmpty()) {
            qualifiers.add("upstream=" + encode(source.replaceFirst(" [(](.*)[)]", "@$1")));
        }
        return "pkg:deb/" + distribution + "/" + encode(control.name()) + "@" + encode(control.version()) + "?"
                + String.join("&", qualifiers);
    }

    private static String encode(String text) {
        return URLEncoder.encode(text, UTF_8).replace("%7E", "~").replace("%3A", ":");
    }

    private ObjectNode component(String reference, String type, String name, String version) {
        return entry("components", REFERENCE, reference)
                .put("type", type)
                .put("name", name)
                .put("version", version);
    }

    private void depend(String reference, String on) {
        ArrayNode all = entry("dependencies", "ref", reference).withArray("dependsOn");
        if (!contains(all, on)) {
            all.add(on);
        }
    }

    private static boolean contains(ArrayNode texts, String text) {
        return StreamSupport.stream(texts.spliterator(), false)
                .anyMatch(each -> each.asText().equals(text));
    }

    /** Finds or adds an entry of a list, so that what several images share is listed once. */
    private ObjectNode entry(String list, String key, String value) {
        ArrayNode entries = bom.withArray(list);
        for (JsonNode each : entries) {
            if (each instanceof ObjectNode found && each.path(key).asText().equals(value)) {
                return found;
            }
        }
        return entries.addObject().put(key, value);
    }
}
