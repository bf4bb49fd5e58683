package dev.kvorum.images;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Builds the container images of node and operator from the jars that Maven has built. An image whose inputs have not
 * changed is not built again.
 */
final class Images {

    private static final String PACKED = "packed";

    private final Path checkout;
    private final Path target;
    private final Path place;
    private List<Tree> base = List.of();

    /**
     * Prepares to build container images.
     *
     * @param checkout the project's root directory, in which Maven has built the programs
     * @param target directory for the finished image files
     * @param place the working directory; its path ends up in the image, so it must be the same in every build
     */
    Images(Path checkout, Path target, Path place) {
        this.checkout = checkout;
        this.target = target;
        this.place = place;
    }

    /** Builds the image of a program if its inputs have changed, and returns the path of the tar file. */
    Path build(Program program) throws BuildFailedException, IOException, InterruptedException {
        ProgramFiles files = ProgramFiles.find(program, checkout);
        Path tar = target.resolve(program.programName() + "-" + files.version() + ".tar");
        Path inputs = tar.resolveSibling(tar.getFileName() + ".inputs");
        String fingerprint = Fingerprint.of(program, files);
        if (Files.exists(tar)
                && Files.exists(inputs)
                && Files.readString(inputs).equals(fingerprint)) {
            return tar;
        }
        System.err.println("Making the image " + program.repository() + ":" + files.version() + " …");
        Files.deleteIfExists(inputs);
        make(program, files, tar);
        Files.writeString(inputs, fingerprint);
        return tar;
    }

    private void make(Program program, ProgramFiles files, Path tar)
            throws BuildFailedException, IOException, InterruptedException {
        Machine machine = Machine.present();
        List<Tree> layers = new ArrayList<>(base(machine));
        Path work = Tree.fresh(place.resolve(program.programName())).root();
        Tree own = Tree.fresh(work.resolve("program"));
        Path java = layers.getLast().at(JavaRuntime.HOME + "/bin/java");
        program(own, program, files, new ClassArchive(java, work));
        layers.add(own);
        new ImageTar(machine, place.resolve(PACKED)).write(program, files, layers, tar);
    }

    /** The layers that the images of both programs have in common: files of Debian, and the Java runtime. */
    private List<Tree> base(Machine machine) throws BuildFailedException, IOException, InterruptedException {
        if (base.isEmpty()) {
            // The library jib keeps packed layers and recognises them by the times of their files. In our images all
            // files have the same time, so jib would take an old layer for the new one. Empty its cache first.
            Tree.fresh(place.resolve(PACKED));
            Path work = Tree.fresh(place.resolve("base")).root();
            Tree system = Tree.fresh(work.resolve("system"));
            new DebianFiles(machine, work.resolve("debian")).into(system);
            system.write("/etc/nsswitch.conf", "passwd: files\ngroup: files\nhosts: files dns\n");
            system.write("/etc/group", "root:x:0:\n");
            system.write("/etc/passwd", "root:x:0:0:root:/:/none\nkvorum:x:10001:0:Kvorum:/tmp:/none\n");
            Tree java = Tree.fresh(work.resolve("java"));
            JavaRuntime.into(java, system.at(DebianFiles.CA_BUNDLE));
            base = List.of(system, java);
        }
        return base;
    }

    private static void program(Tree layer, Program program, ProgramFiles files, ClassArchive archive)
            throws BuildFailedException, IOException, InterruptedException {
        String home = program.home();
        files.into(layer, home, Machine.present());
        String classes = home + "/classes.jsa";
        archive.make(ClassList.of(program), files, layer.at(home), layer.at(classes));
        List<String> options = new ArrayList<>(program.settings());
        options.add("-XX:SharedArchiveFile=" + classes);
        options.add("-Djava.library.path=" + home + "/" + ProgramFiles.NATIVE);
        options.addAll(List.of("-jar", files.jarIn(home)));
        layer.write(home + "/java.options", String.join("\n", options) + "\n");
    }
}
