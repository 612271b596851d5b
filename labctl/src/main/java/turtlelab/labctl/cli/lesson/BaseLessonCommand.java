package turtlelab.labctl.cli.lesson;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;
import turtlelab.classroom.command.RefusedLineException;
import turtlelab.classroom.lesson.engine.LessonEvent;
import turtlelab.classroom.lesson.format.InvalidLessonException;
import turtlelab.classroom.lesson.format.LessonCommands;
import turtlelab.classroom.lesson.format.RawLesson;
import turtlelab.classroom.lesson.run.CheckedStep;
import turtlelab.classroom.lesson.run.LessonController;
import turtlelab.classroom.lesson.run.LessonEnvironment;
import turtlelab.classroom.lesson.run.LessonPrograms;
import turtlelab.classroom.store.LessonTarget;
import turtlelab.classroom.store.ProgressStore;
import turtlelab.common.base.Json;
import turtlelab.drivers.exec.LabException;
import turtlelab.drivers.local.LocalDriver;
import turtlelab.drivers.vagrant.VagrantDriver;
import turtlelab.labctl.cli.support.LabOptions;
import turtlelab.labctl.cli.support.OptionValues;
import turtlelab.labctl.cli.support.ToolOffer;
import turtlelab.labctl.provider.CliSession;
import turtlelab.labctl.render.ExitCodes;

/** The base class of the {@code labctl lesson} commands. */
abstract class BaseLessonCommand implements Callable<Integer> {
    @Mixin
    private final LabOptions options = new LabOptions();

    @Spec
    private @Nullable CommandSpec spec;

    @Override
    public final Integer call() throws InterruptedException {
        var parsed = Objects.requireNonNull(spec).commandLine().getParseResult();
        if (!choosesTarget() && (parsed.hasMatchedOption("--engine") || parsed.hasMatchedOption("--driver"))) {
            throw OptionValues.invalid("--engine and --driver belong to `labctl lesson start`: leave them out");
        }
        try {
            if (!parsed.hasMatchedOption("--json") && showsNotice()) {
                store().notice().ifPresent(printer()::notice);
            }
            return execute();
        } catch (InvalidLessonException | RefusedLineException e) {
            throw new LabException(LabException.Kind.CONFIGURATION, String.valueOf(e.getMessage()), e);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the exit code. */
    abstract int execute() throws InterruptedException, IOException;

    boolean showsNotice() {
        return true;
    }

    boolean choosesTarget() {
        return false;
    }

    /** Where --engine and --driver ask the lesson to run. */
    final LessonTarget chosenTarget() {
        var driver = options.requestedDriver().orElse(LocalDriver.NAME);
        if (!driver.equals(LocalDriver.NAME) && !driver.equals(VagrantDriver.NAME)) {
            throw OptionValues.invalid("--driver %s: lessons run on local or vagrant".formatted(driver));
        }
        options.engineChoice().binary().ifPresent(new ToolOffer(session())::requireEtcd);
        return new LessonTarget(options.engineChoice(), driver.equals(VagrantDriver.NAME));
    }

    /** The state of the running lesson, whose lab must exist. */
    static CheckedStep stateWithLab(LessonController runner) throws InterruptedException {
        var state = currentState(runner);
        if (state.isLabMissing()) {
            throw OptionValues.invalid(state.unmet().getFirst());
        }
        return state;
    }

    final CliSession session() {
        return options.session();
    }

    final LessonEnvironment context() {
        return new LessonEnvironment(options.workspace());
    }

    final ProgressStore store() {
        return new ProgressStore(options.folder());
    }

    final LessonPrinter printer() {
        return new LessonPrinter(session());
    }

    /** The state of the running lesson, freshly evaluated. */
    static CheckedStep currentState(LessonController runner) throws InterruptedException {
        return runner.checker()
                .check()
                .orElseThrow(() -> OptionValues.invalid("no lesson runs here:"
                        + " begin with `labctl lesson start first-cluster`, or see `labctl lesson list`"));
    }

    /** Checks the step, and counts that as an attempt. */
    static CheckedStep check(LessonController runner) throws InterruptedException {
        return runner.checker().update(currentState(runner), new LessonEvent.CheckRequested());
    }

    final ExerciseFinder finder() {
        return new ExerciseFinder(session(), false);
    }

    /** Begins a lesson in the participant's language, and shows this step of it. */
    final int begin(RawLesson rawLesson, Optional<Path> origin, LessonTarget target, boolean replace, int step)
            throws InterruptedException {
        options.finder().requireHost();
        LessonCommands.validate(rawLesson); // reports errors with the author's file names
        var lesson = rawLesson.parse();
        var _ = new LessonPrograms(context().programs(), lesson, target)
                .missingTools().stream()
                        .allMatch(new ToolOffer(session())::offer); // else the start says what is missing
        var runner = new LessonController(context());
        runner.start(finder().localize(rawLesson), origin, target, replace, step);
        store().dropNotice();
        printer().show(currentState(runner));
        return ExitCodes.OK;
    }

    /** The participant's progress as JSON. */
    static String json(CheckedStep state) {
        var all = new LinkedHashMap<String, Object>();
        all.put("lesson", state.lesson().name());
        all.put("step", state.progress().step());
        all.put("steps", state.progress().steps());
        all.put("name", state.step().name());
        all.put("met", state.progress().met());
        all.put("recorded", state.isRecorded());
        all.put("unmet", state.unmet());
        all.put("text", state.text());
        all.put("hints", state.hints());
        all.put("deadEnd", state.isDeadEnd());
        all.put("commands", state.commands());
        state.result().ifPresent(it -> all.put("result", it));
        state.question().ifPresent(it -> all.put("question", Map.of("ask", it.ask(), "choices", it.choices())));
        return Json.write(all);
    }

    /** The option of commands that create a lab. */
    static final class ReplaceOption {
        @Option(names = "--replace", description = "Delete the lab even if it has keys that no lesson created.")
        boolean enabled;
    }
}
