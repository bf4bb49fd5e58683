package dev.kvorum.images;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Builds the container images of node and operator for one architecture, from the jars that Maven has built. An image
 * whose inputs have not changed is not built again.
 */
final class Images {

    private static final String PACKED = "packed";

    private final Path checkout;
    private final Path place;
    private final Apt apt;
    private final Machine machine;
    private List<Tree> base = List.of();

    /**
     * Prepares to build container images.
     *
     * @param checkout the project's root directory, in which Maven has built the programs
     * @param place the working directory; its path ends up in the image, so it must be the same in every build
     */
    Images(Path checkout, Path place, Apt apt, Machine machine) {
        this.checkout = checkout;
        this.place = place;
        this.apt = apt;
        this.machine = machine;
    }

    /** Builds the image of a program if its inputs have changed, and returns the path of the tar file. */
    Path build(Program program) throws BuildFailedException, IOException, InterruptedException {
        ProgramFiles files = ProgramFiles.find(program, checkout);
        String suffix = machine == Machine.present() ? "" : "-" + machine.architecture();
        Path tar = checkout.resolve("images/target/" + program.programName() + "-" + files.version() + suffix + ".tar");
        Path inputs = tar.resolveSibling(tar.getFileName() + ".inputs");
        List<String> packages = new ArrayList<>(DebianFiles.PACKAGES);
        packages.add(JavaRuntime.JDK);
        String fingerprint = Fingerprint.of(
                program, files, machine, apt.offered(machine, packages).values());
        if (Files.exists(tar)
                && Files.exists(inputs)
                && Files.readString(inputs).equals(fingerprint)) {
            return tar;
        }
        System.err.println("Making the image " + program.repository() + ":" + files.version() + " for "
                + machine.architecture() + " …");
        Files.deleteIfExists(inputs);
        make(program, files, tar);
        Files.writeString(inputs, fingerprint);
        return tar;
    }

    private void make(Program program, ProgramFiles files, Path tar)
            throws BuildFailedException, IOException, InterruptedException {
        List<Tree> layers = new ArrayList<>(base());
        Path work = Tree.fresh(place.resolve(program.programName())).root();
        Tree own = Tree.fresh(work.resolve("program"));
        Path runtime = layers.getLast().at(JavaRuntime.HOME);
        program(own, program, files, new ClassArchive(Loader.of(apt, machine), runtime, work));
        layers.add(own);
        new ImageTar(machine, place.resolve(PACKED)).write(program, files, layers, tar);
    }

    /** The layers that the images of both programs have in common: files of Debian, and the Java runtime. */
    private List<Tree> base() throws BuildFailedException, IOException, InterruptedException {
        if (base.isEmpty()) {
            // The library jib keeps packed layers and recognises them by the times of their files. In our images all
            // files have the same time, so jib would take an old layer for the new one. Empty its cache first.
            Tree.fresh(place.resolve(PACKED));
            Path work = Tree.fresh(place.resolve("base")).root();
            Tree system = Tree.fresh(work.resolve("system"));
            DebianFiles debian = DebianFiles.fetch(apt, machine);
            debian.into(system);
            system.write("/etc/nsswitch.conf", "passwd: files\ngroup: files\nhosts: files dns\n");
            system.write("/etc/group", "root:x:0:\n");
            system.write("/etc/passwd", "root:x:0:0:root:/:/none\nkvorum:x:10001:0:Kvorum:/tmp:/none\n");
            Tree java = Tree.fresh(work.resolve("java"));
            JavaRuntime.link(apt, debian, JavaRuntime.OF_IMAGES, java.at(JavaRuntime.HOME))
                    .describe(java, DebianPackage.RECORDS, DebianFiles.LICENSES);
            base = List.of(system, java);
        }
        return base;
    }

    private void program(Tree layer, Program program, ProgramFiles files, ClassArchive archive)
            throws BuildFailedException, IOException, InterruptedException {
        String home = program.home();
        files.into(layer, home, machine);
        String classes = home + "/classes.jsa";
        archive.make(ClassList.of(program), files, layer.at(home), layer.at(classes));
        List<String> options = new ArrayList<>(program.settings(machine));
        options.add("-XX:SharedArchiveFile=" + classes);
        options.add("-Djava.library.path=" + home + "/" + ProgramFiles.NATIVE);
        options.addAll(List.of("-jar", files.jarIn(home)));
        layer.write(home + "/java.options", String.join("\n", options) + "\n");
    }
}
