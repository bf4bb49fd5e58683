package dev.kvorum.server.background;

import com.sun.management.HotSpotDiagnosticMXBean;
import java.io.IOException;
import java.io.InputStream;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import javax.management.JMException;
import javax.management.MBeanServer;
import javax.management.ObjectName;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Installs {@code compiler-directives.json}, which saves the JIT much of its work during a ring change. The JVM has a
 * flag for that, but this way it also holds for a node that is started with {@code java -jar}.
 */
public final class CompilerDirectives {

    private static final Logger LOG = LoggerFactory.getLogger(CompilerDirectives.class);

    private CompilerDirectives() {}

    /** Returns at once. A failure only costs speed. */
    public static void install() {
        Thread.ofPlatform().name("compiler-directives").daemon().start(() -> {
            try {
                if (usesC2()) {
                    LOG.debug("{}", add());
                }
            } catch (IOException | JMException | RuntimeException failure) {
                LOG.debug("the JIT compiler has no directives", failure);
            }
        });
    }

    private static boolean usesC2() {
        var jvm = ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
        return jvm.getVMOption("TieredStopAtLevel").getValue().equals("4");
    }

    /** Returns the JVM's answer, which is also how it reports a syntax error. */
    static String add() throws IOException, JMException {
        MBeanServer jvm = ManagementFactory.getPlatformMBeanServer();
        Path file = Files.createTempFile("compiler-directives", ".json");
        try (InputStream directives = CompilerDirectives.class.getResourceAsStream("/compiler-directives.json")) {
            Files.write(file, Objects.requireNonNull(directives).readAllBytes());
            Object answer = jvm.invoke(
                    new ObjectName("com.sun.management:type=DiagnosticCommand"),
                    "compilerDirectivesAdd",
                    new Object[] {new String[] {'"' + file.toString() + '"'}},
                    new String[] {String[].class.getName()});
            return answer.toString().strip();
        } finally {
            Files.delete(file);
        }
    }
}
