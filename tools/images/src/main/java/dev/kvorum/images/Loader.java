package dev.kvorum.images;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Runs a program of Debian with Debian's dynamic loader and libraries, because those of this computer may be too old.
 * A program of the other architecture runs under QEMU, which is called by name, so the kernel needs no binfmt_misc.
 *
 * @param prefix the words of the command before the program's path
 */
record Loader(List<String> prefix) {

    static Loader of(Apt apt, Machine machine) throws BuildFailedException, IOException, InterruptedException {
        List<String> prefix = new ArrayList<>();
        if (machine != Machine.present()) {
            prefix.add(emulator(apt).toString());
            if (machine == Machine.ARM64) {
                // QEMU's default processor authenticates pointers, which is slow to emulate.
                prefix.addAll(List.of("-cpu", "neoverse-n1"));
            }
        }
        String libraries = "/usr/lib/" + machine.triplet();
        prefix.add(apt.fetch(machine, "libc6").files().at(libraries) + "/" + machine.loaderName());
        prefix.add("--library-path");
        prefix.add(apt.fetch(machine, DebianFiles.LIBRARIES).stream()
                .map(each -> each.files().at(libraries).toString())
                .collect(Collectors.joining(":")));
        return new Loader(List.copyOf(prefix));
    }

    /** The program that runs Linux programs of the other architecture. It is linked statically. */
    static Path emulator(Apt apt) throws BuildFailedException, IOException, InterruptedException {
        Machine present = Machine.present();
        return apt.fetch(present, "qemu-user")
                .files()
                .at("/usr/bin/qemu-" + present.other().processor());
    }

    /** Runs the program in a fixed environment, so that {@code JAVA_TOOL_OPTIONS} cannot change an image. */
    String run(String name, Path program, List<String> arguments)
            throws BuildFailedException, IOException, InterruptedException {
        List<String> command = new ArrayList<>(prefix);
        command.add(program.toString());
        command.addAll(arguments);
        var process = new ProcessBuilder(command);
        process.environment().clear();
        process.environment().put("LC_ALL", "C.UTF-8");
        return Tool.run(name, process);
    }
}
