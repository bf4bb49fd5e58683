package dev.kvorum.local.cel;

import com.google.common.collect.ImmutableList;
import dev.cel.bundle.Cel;
import dev.cel.bundle.CelFactory;
import dev.cel.common.CelOptions;
import dev.cel.common.CelValidationException;
import dev.cel.common.types.CelType;
import dev.cel.common.types.OptionalType;
import dev.cel.common.types.SimpleType;
import dev.cel.extensions.CelExtensions;
import dev.cel.parser.CelStandardMacro;
import dev.cel.runtime.CelEvaluationException;
import dev.cel.runtime.CelRuntime.Program;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Compiles the CEL expressions of validation rules. They can use {@code self}, {@code oldSelf} and the functions that
 * Kubernetes offers.
 */
final class Expressions {

    private static final CelOptions OPTIONS = CelOptions.current()
            .enableOptionalSyntax(true)
            .enableHeterogeneousNumericComparisons(true)
            .build();

    private static final Cel PLAIN_OLD_SELF = environment(SimpleType.DYN);
    private static final Cel OPTIONAL_OLD_SELF = environment(OptionalType.create(SimpleType.DYN));

    /** Compiling is slow, and a definition is compiled whenever it is validated and again when it is stored. */
    private static final Map<Source, Program> COMPILED = new ConcurrentHashMap<>();

    private Expressions() {}

    static Program compile(String path, String expression, OldSelf oldSelf) {
        return COMPILED.computeIfAbsent(new Source(expression, oldSelf), _ -> program(path, expression, oldSelf));
    }

    private static Program program(String path, String expression, OldSelf oldSelf) {
        Cel cel = switch (oldSelf) {
            case PLAIN -> PLAIN_OLD_SELF;
            case OPTIONAL -> OPTIONAL_OLD_SELF;
        };
        try {
            return cel.createProgram(cel.compile(expression).getAst());
        } catch (CelValidationException | CelEvaluationException e) {
            throw new InvalidRuleException(path, expression, String.valueOf(e.getMessage()));
        }
    }

    private static Cel environment(CelType oldSelf) {
        return CelFactory.plannerCelBuilder()
                .setOptions(OPTIONS)
                .setStandardMacros(CelStandardMacro.STANDARD_MACROS)
                .addVar("self", SimpleType.DYN)
                .addVar("oldSelf", oldSelf)
                .addCompilerLibraries(CelExtensions.optional(), CelExtensions.strings(), CelExtensions.sets())
                .addRuntimeLibraries(CelExtensions.optional(), CelExtensions.strings(), CelExtensions.sets())
                .addFunctionDeclarations(Quantities.DECLARATIONS)
                .addFunctionBindings(ImmutableList.copyOf(Quantities.BINDINGS))
                .build();
    }

    private record Source(String expression, OldSelf oldSelf) {}

    /**
     * What {@code oldSelf} is in a rule: the old value itself or, with {@code optionalOldSelf: true}, an optional that
     * may be empty.
     */
    enum OldSelf {
        PLAIN,
        OPTIONAL
    }
}
