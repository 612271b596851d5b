package turtlelab.labctl.cli.lesson;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;
import turtlelab.classroom.lesson.format.BadLesson;
import turtlelab.classroom.lesson.format.Draft;
import turtlelab.classroom.lesson.format.Shelf;
import turtlelab.drivers.exec.LabFailure;
import turtlelab.join.base.Json;
import turtlelab.join.base.Spelling;
import turtlelab.labctl.cli.open.ExitCodes;
import turtlelab.labctl.cli.open.Given;
import turtlelab.labctl.cli.open.LabOptions;
import turtlelab.labctl.cli.open.Session;
import turtlelab.labctl.lesson.Course;
import turtlelab.labctl.lesson.Desk;
import turtlelab.labctl.lesson.Library;
import turtlelab.labctl.lesson.Sitting;

/**
 * The base class of the {@code labctl lesson} commands.
 */
abstract class LessonVerb implements Callable<Integer> {
    @Mixin private final LabOptions options = new LabOptions();
    @Spec private @Nullable CommandSpec spec;

    @Override
    public final Integer call() throws InterruptedException {
        var parsed = Objects.requireNonNull(spec).commandLine().getParseResult();
        if (parsed.hasMatchedOption("--engine") || parsed.hasMatchedOption("--driver")) {
            throw Given.wrong("a lesson chooses its engine and driver itself: leave them out");
        }
        try {
            if (!parsed.hasMatchedOption("--json")) {
                desk().notice().ifPresent(board()::notice);
            }
            return act();
        } catch (BadLesson e) {
            throw new LabFailure(LabFailure.Kind.CONFIGURATION, String.valueOf(e.getMessage()), e);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the exit code. */
    abstract int act() throws InterruptedException, IOException;

    final Session session() {
        return options.session();
    }

    final OwnBench bench() {
        return new OwnBench(options);
    }

    final Desk desk() {
        return new Desk(options.folder());
    }

    final Board board() {
        return new Board(session());
    }

    /**
 * The state of the running lesson, freshly evaluated.
 */
    static Sitting sitting(Course course) throws InterruptedException {
        return course.tutor()
                .look()
                .orElseThrow(
                        () ->
                                Given.wrong(
                                        "no lesson runs here: begin with `labctl lesson start"
                                                + " first-cluster`, or see `labctl lesson list`"));
    }

    /** The lessons of a folder or a pack, else those of labctl. */
    final Shelf shelf(Optional<Path> origin) {
        return origin.map(Shelf::at)
                .orElseGet(() -> Library.of(session().surroundings().programs()));
    }

    /**
 * The folder or pack that the argument names; empty for a built-in lesson.
 */
    final Optional<Path> origin(String word) {
        var own = shelf(Optional.empty());
        if (own.find(word).isPresent()) {
            return Optional.empty();
        }
        var path = session().folder().resolve(word).normalize();
        if (!Files.exists(path)) {
            throw unknown(word, own);
        }
        return Optional.of(path);
    }

    static LabFailure unknown(String word, Shelf shelf) {
        return Given.wrong(
                "there is no lesson, folder or pack '%s': %s"
                        .formatted(
                                word,
                                Spelling.nearest(word, shelf.names())
                                        .map("did you mean '%s'?"::formatted)
                                        .orElse("see `labctl lesson list`")));
    }

    /** Begins a lesson in the learner's language, and shows its first step. */
    final int begin(Draft draft, Optional<Path> origin, boolean replace)
            throws InterruptedException {
        var _ = draft.read(); // reports errors with the author's file names
        var course = new Course(bench());
        course.start(draft.in(language()), origin, replace);
        desk().dropNotice();
        board().show(sitting(course));
        return ExitCodes.OK;
    }

    private String language() {
        return Stream.of("LC_ALL", "LC_MESSAGES", "LANG")
                .map(it -> session().environment().getOrDefault(it, ""))
                .filter(it -> !it.isEmpty())
                .findFirst()
                .orElse("")
                .replaceFirst("[^a-z].*", "");
    }

    /**
 * The learner's progress as JSON.
 */
    static String json(Sitting sitting) {
        var all = new LinkedHashMap<String, Object>();
        all.put("lesson", sitting.lesson().name());
        all.put("step", sitting.progress().step());
        all.put("steps", sitting.progress().steps());
        all.put("name", sitting.step().name());
        all.put("met", sitting.progress().met());
        all.put("recorded", sitting.isRecorded());
        all.put("unmet", sitting.unmet());
        all.put("text", sitting.text());
        all.put("hints", sitting.hints());
        return Json.write(all);
    }

    /**
 * The option of commands that create a lab.
 */
    static final class Replacing {
        @Option(
                names = "--replace",
                description = "Replace the lab even if it has keys that no lesson created.")
        boolean isWanted;
    }
}
