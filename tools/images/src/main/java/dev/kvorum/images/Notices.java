package dev.kvorum.images;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.w3c.dom.Node;
import org.w3c.dom.NodeList;
import org.xml.sax.SAXException;

/**
 * Writes the third-party notices of a release, for {@code tools/release}. The licenses that libraries declare come from
 * the release's CycloneDX list, and the texts from the jars that are shipped.
 */
public final class Notices {

    private static final Pattern LEGAL =
            Pattern.compile("(?i)(?!.*[.]class$)(.*/)?[^/]*(licen[cs]e|notice|copyright|copying)[^/]*");

    private static final String PREFACE = """
            Kvorum is licensed under the Apache License 2.0; see LICENSE. Its images and its CLI contain the following
            software of others, which keeps its own licenses.

            Java runtime: both images, and the CLI archives that have a runtime, contain parts of OpenJDK from Debian's
            package %s, under the GNU GPL version 2 with the Classpath Exception. The license
            texts are in %s/legal in the images, and in runtime/legal in the archives.

            System libraries and certificates: both images contain files of these packages of Debian:
            %s.
            Their licenses are in %s/PACKAGE/copyright. The CLI archives that have a runtime contain
            files of %s,
            with their licenses in runtime%s/PACKAGE/copyright. The license of libgcc-s1 and libstdc++6 is
            that of gcc-14-base.

            The versions of all these packages are in %s in the images, and in runtime%s
            in the archives. On Debian, apt-get source PACKAGE=VERSION gets the source, and https://snapshot.debian.org
            keeps that of older versions.

            RocksDB: the node's image contains its native library, Copyright Meta Platforms, Inc. and affiliates. It is
            offered under the GNU GPL version 2 or the Apache License 2.0, and Kvorum uses it under the latter. It
            includes code of LevelDB (BSD-3-Clause), and the compression libraries Snappy (BSD-3-Clause), LZ4
            (BSD-2-Clause), Zstandard (BSD-3-Clause), zlib (Zlib) and bzip2 (bzip2-1.0.6). Its jar has no license
            texts; see https://github.com/facebook/rocksdb and these projects.

            Lua 5.1 (MIT) and BoringSSL: the node's image contains their native libraries. Their texts are below, under
            infinispan-lua51-platform and netty-tcnative-boringssl-static.
            """.formatted(
                    JavaRuntime.JDK,
                    JavaRuntime.HOME,
                    String.join(", ", DebianFiles.PACKAGES),
                    DebianFiles.LICENSES,
                    String.join(", ", CommandRuntime.PACKAGES),
                    CommandRuntime.LICENSES,
                    DebianPackage.RECORDS,
                    CommandRuntime.RECORDS);

    private record Library(String group, String name, String version, List<String> licenses) {

        /** Quarkus puts the group before the name, and some jars have a classifier after the version. */
        boolean isIn(Path jar) {
            String file = String.valueOf(jar.getFileName());
            return file.startsWith(name + "-" + version) || file.startsWith(group + "." + name + "-" + version);
        }

        String line() {
            String terms = licenses.isEmpty() ? "declares no license" : String.join("; ", licenses);
            return group + ":" + name + " " + version + ": " + terms;
        }
    }

    private Notices() {}

    /** Takes the list in XML and the file to write. Runs in the root of a checkout that is built. */
    public static void main(String[] arguments) throws BuildFailedException, IOException {
        List<Path> jars = new ArrayList<>(List.of(Path.of("cli/target/kvorum.jar")));
        for (Program program : Program.values()) {
            jars.addAll(ProgramFiles.find(program, Path.of("")).jars());
        }
        Files.writeString(Path.of(arguments[1]), of(Path.of(arguments[0]), jars));
    }

    static String of(Path list, List<Path> jars) throws IOException {
        List<Library> libraries = librariesIn(list);
        var text = new StringBuilder("THIRD-PARTY NOTICES\n\n");
        text.append(PREFACE);
        text.append(section(
                "Java libraries and the licenses that they declare",
                libraries.stream()
                        .filter(library -> !library.group().equals("dev.kvorum"))
                        .map(Library::line)));
        text.append(section(
                "Further jars, which the build has added or generated",
                jars.stream()
                        .filter(jar -> libraries.stream().noneMatch(library -> library.isIn(jar)))
                        .map(jar -> String.valueOf(jar.getFileName()))
                        .filter(name -> !name.contains("kvorum"))));
        textsIn(jars).forEach((legal, sources) -> text.append(heading(String.join("\n", sources)) + legal + "\n"));
        return text.toString();
    }

    private static String section(String title, Stream<String> lines) {
        return heading(title) + lines.distinct().sorted().collect(Collectors.joining("\n", "", "\n"));
    }

    private static String heading(String title) {
        return "\n" + "=".repeat(110) + "\n" + title + "\n" + "-".repeat(110) + "\n";
    }

    /** Each distinct license or notice, with the files that hold it. */
    private static Map<String, SortedSet<String>> textsIn(List<Path> jars) throws IOException {
        Map<String, SortedSet<String>> texts = new LinkedHashMap<>();
        for (Path jar : jars) {
            try (ZipFile zip = new ZipFile(jar.toFile())) {
                for (ZipEntry entry : zip.stream().toList()) {
                    if (LEGAL.matcher(entry.getName()).matches()) {
                        try (InputStream in = zip.getInputStream(entry)) {
                            String legal = new String(in.readAllBytes(), UTF_8).replace("\r", "");
                            texts.computeIfAbsent(legal.strip(), _ -> new TreeSet<>())
                                    .add(jar.getFileName() + ": " + entry.getName());
                        }
                    }
                }
            }
        }
        return texts;
    }

    private static List<Library> librariesIn(Path list) throws IOException {
        Node document;
        try {
            document = DocumentBuilderFactory.newDefaultInstance()
                    .newDocumentBuilder()
                    .parse(list.toFile());
        } catch (ParserConfigurationException | SAXException e) {
            throw new IOException(list + " is not XML", e);
        }
        List<Library> libraries = below(document, "bom", "components", "component").stream()
                .map(each -> new Library(text(each, "group"), text(each, "name"), text(each, "version"), terms(each)))
                .toList();
        if (libraries.isEmpty()) {
            throw new IOException(list + " lists no components");
        }
        return libraries;
    }

    /** A license is given by an SPDX id, by a name, or by an SPDX expression. */
    private static List<String> terms(Node component) {
        return Stream.concat(
                        below(component, "licenses", "license").stream()
                                .map(each -> text(each, "id") + text(each, "name") + " " + text(each, "url")),
                        Stream.of(text(component, "licenses", "expression")))
                .map(String::strip)
                .filter(license -> !license.isEmpty())
                .toList();
    }

    private static String text(Node parent, String... path) {
        return below(parent, path).stream()
                .map(node -> node.getTextContent().strip())
                .collect(Collectors.joining(" "));
    }

    private static List<Node> below(Node parent, String... path) {
        List<Node> found = List.of(parent);
        for (String name : path) {
            found = found.stream()
                    .map(Node::getChildNodes)
                    .flatMap(Notices::each)
                    .filter(child -> child.getNodeName().equals(name))
                    .toList();
        }
        return found;
    }

    private static Stream<Node> each(NodeList nodes) {
        return IntStream.range(0, nodes.getLength()).mapToObj(nodes::item);
    }
}
