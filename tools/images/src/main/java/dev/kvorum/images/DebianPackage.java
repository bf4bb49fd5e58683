package dev.kvorum.images;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** A Debian package that is unpacked, but not installed. */
record DebianPackage(Control control, Tree files) {

    /** The directory of an image that holds a record for each package, where vulnerability scanners look for them. */
    static final String RECORDS = "/var/lib/dpkg/status.d";

    /** Each library under the name by which programs load it. This name may be a link to the real file. */
    List<Path> libraries(Machine machine) throws IOException {
        List<Path> all = Tree.list(files.at("/usr/lib/" + machine.triplet())).stream()
                .filter(file -> file.getFileName().toString().contains(".so"))
                .filter(Files::isRegularFile)
                .toList();
        Set<Path> linked = new HashSet<>();
        for (Path library : all) {
            if (Files.isSymbolicLink(library)) {
                linked.add(library.resolveSibling(Files.readSymbolicLink(library)));
            }
        }
        return all.stream().filter(library -> !linked.contains(library)).toList();
    }

    /** Writes the package's record into the directory {@code records}, and its license below {@code licenses}. */
    void describe(Tree into, String records, String licenses) throws IOException {
        into.write(records + "/" + control.name(), control.text());
        Path copyright = files.at("/usr/share/doc/" + control.name() + "/copyright");
        if (Files.exists(copyright)) {
            into.copy(copyright, licenses + "/" + control.name() + "/copyright");
        }
    }
}
