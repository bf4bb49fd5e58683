package dev.kvorum.tidy;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaCodeUnit;
import com.tngtech.archunit.core.domain.JavaMember;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Fails if a user can set a field of a custom resource that the operator never reads. Reading it only to validate
 * it does not count.
 */
class SpecFieldsTest {

    private static final String CRDS = "dev.kvorum.crds.";
    private static final List<String> VALIDATORS = List.of("SpecRules", "BackupRules", "SpecCheck");

    /** These touch every field of a record. */
    private static final List<String> BLIND = List.of("<init>", "equals", "hashCode", "toString");

    @Test
    void theOperatorReadsEveryField() {
        JavaClasses classes = new ClassFileImporter()
                .importPaths(
                        Tree.root().resolve("crds/target/classes"), Tree.root().resolve("operator/target/classes"));
        assertThat(unread(classes, "spec.KVClusterSpec")).isEmpty();
        assertThat(unread(classes, "backup.KVBackupSpec")).isEmpty();
        assertThat(unread(classes, "backup.KVRestoreSpec")).isEmpty();
        assertThat(unread(classes, "user.KVUserSpec"))
                .as("a right goes to the nodes whole, as JSON")
                .containsOnly("spec.rights.allow", "spec.rights.prefix");
    }

    @Test
    void fieldThatIsOnlyValidatedIsFound(@TempDir Path directory) throws IOException {
        JavaClasses classes = new PlantedClasses(directory)
                .with(CRDS + "Pool", "int size; int idle; public int twice() { return 2 * size; }")
                .with(CRDS + "Spec", "public java.util.List<Pool> pools;")
                .with(CRDS + "SpecRules", "public static int judge(Spec spec) { return spec.pools.get(0).idle; }")
                .with("dev.kvorum.operator.Planner", """
                        int plan(dev.kvorum.crds.Spec spec) {
                            return dev.kvorum.crds.SpecRules.judge(spec) + spec.pools.get(0).twice();
                        }""")
                .compile();
        assertThat(unread(classes, "Spec")).containsExactly("spec.pools.idle");
    }

    private static List<String> unread(JavaClasses classes, String root) {
        var reached = new HashSet<JavaMember>();
        classes.stream()
                .filter(type -> type.getName().startsWith("dev.kvorum.operator."))
                .flatMap(type -> type.getCodeUnits().stream())
                .forEach(code -> follow(code, reached));
        return unreadBelow("spec", classes.get(CRDS + root), reached).sorted().toList();
    }

    private static void follow(JavaMember member, Set<JavaMember> reached) {
        if (!VALIDATORS.contains(member.getOwner().getSimpleName())
                && reached.add(member)
                && member instanceof JavaCodeUnit code) {
            code.getAccessesFromSelf().stream()
                    .filter(access -> isOfTheSpec(access.getTargetOwner()) && !BLIND.contains(access.getName()))
                    .forEach(access -> access.getTarget().resolveMember().ifPresent(next -> follow(next, reached)));
        }
    }

    private static Stream<String> unreadBelow(String path, JavaClass type, Set<JavaMember> reached) {
        return type.getFields().stream()
                .filter(field -> !field.getModifiers().contains(JavaModifier.STATIC))
                .flatMap(field -> reached.contains(field)
                        ? field.getAllInvolvedRawTypes().stream()
                                .filter(SpecFieldsTest::isOfTheSpec)
                                .flatMap(inner -> unreadBelow(path + "." + field.getName(), inner, reached))
                        : Stream.of(path + "." + field.getName()));
    }

    private static boolean isOfTheSpec(JavaClass type) {
        return type.getName().startsWith(CRDS);
    }
}
