package turtlelab.classroom.lesson.run;

import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import turtlelab.classroom.command.ShortPaths;
import turtlelab.classroom.event.LabEvent;
import turtlelab.classroom.event.LabEventSource;
import turtlelab.classroom.lesson.LessonStep.LiveQuestion;
import turtlelab.classroom.lesson.MarkdownHtml;
import turtlelab.classroom.lesson.StepTools;
import turtlelab.classroom.lesson.engine.MoveHistory;
import turtlelab.classroom.lesson.format.InvalidLessonException;
import turtlelab.classroom.lesson.observe.CheckTrigger;
import turtlelab.classroom.store.ProgressStore;
import turtlelab.common.base.ChangeSignal;
import turtlelab.common.base.Clock;
import turtlelab.common.base.Deadline;
import turtlelab.drivers.exec.LabException;
import turtlelab.labctl.lab.LabFolder;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.ProgramLocator;

/** An event source that publishes the participant's progress. It checks the step when something has happened. */
public final class LessonEventSource implements LabEventSource {

    private static final Duration BRIEF_SETUP = Duration.ofMillis(500);
    private static final Pattern MESSAGE_COMMAND = Pattern.compile("labctl time (deliver|drop)");
    private static final Duration SETUP_POLL = Duration.ofMillis(50);

    private final ProgressStore store;
    private final StepChecker checker;
    private final UnaryOperator<String> paths;
    private final Supplier<Optional<LiveLab>> lab;
    private final CheckTrigger trigger;
    private Optional<CheckedStep> unmetStep = Optional.empty();

    LessonEventSource(LabFolder folder, Supplier<Optional<LiveLab>> lab, ProgramLocator programs) {
        this(folder, lab, programs, false, new ChangeSignal());
    }

    /** A source whose texts name files as the command box does, if the participant has no terminal. */
    public LessonEventSource(
            LabFolder folder,
            Supplier<Optional<LiveLab>> lab,
            ProgramLocator programs,
            boolean isHosted,
            ChangeSignal changes) {
        this.lab = lab;

        trigger = new CheckTrigger(changes, Clock.SYSTEM);
        var scratch = new ProgressStore(folder).scratch().toString();
        paths = it ->
                isHosted ? ShortPaths.apply(it, scratch, folder.certificates().toString()) : it;
        store = new ProgressStore(folder);
        checker = new StepChecker(folder, lab, programs);
    }

    @Override
    public void follow(Consumer<LabEvent> listener) throws InterruptedException {
        while (true) {
            poll().ifPresent(listener);
            var live = lab.get();
            if (unmetStep.isPresent() && live.isPresent()) {
                trigger.awaitProgress(
                        unmetStep.get().lesson(), unmetStep.get().progress().step(), live.get());
            } else {
                trigger.awaitChange();
            }
        }
    }

    /** Most steps begin within a moment. Catching one before that would show "Setting up" until the next check. */
    private void awaitBriefSetup() throws InterruptedException {
        var _ = Deadline.in(BRIEF_SETUP, Clock.SYSTEM)
                .await(
                        SETUP_POLL,
                        () -> store.progress()
                                .filter(it -> it.step() > 1 && !it.hasBegun())
                                .isEmpty());
    }

    Optional<LabEvent> poll() throws InterruptedException {
        try {
            awaitBriefSetup();
            var setup = store.setup().read();
            if (setup.isPresent()) {
                unmetStep = Optional.empty();
                return checker.preview(setup.get().shown())
                        .map(it -> event(it, Optional.of(setup.get().line())));
            }
            var session = checker.check();
            if (store.setup().read().isPresent()) {
                return Optional.empty(); // the check has seen a lab that is being replaced
            }
            unmetStep = session.filter(it -> !it.unmet().isEmpty());
            return Optional.of(session.map(it -> event(it, Optional.empty())).orElseGet(this::none));
        } catch (InvalidLessonException | LabException | UncheckedIOException _) {
            return Optional.empty(); // a lesson or a lab is being replaced concurrently
        }
    }

    private LabEvent.Lesson event(CheckedStep session, Optional<String> setup) {
        var lesson = session.lesson();
        var progress = session.progress();
        var notice = store.notice();
        var unmet = session.unmet().stream().findFirst();
        Optional<String> why =
                progress.isFinished() ? Optional.of(session.placeholders().expand(lesson.why())) : Optional.empty();
        var text = paths.apply(session.text());
        var hints = session.hints().stream().map(paths).toList();
        var texts = new ArrayList<>(List.of(lesson.goal(), text));
        texts.addAll(hints);
        var controls = controls(session, setup);
        texts.addAll(controls.choices());
        Stream.of(unmet, why, notice, controls.question())
                .flatMap(Optional::stream)
                .forEach(texts::add);
        session.prediction().ifPresent(it -> {
            texts.add(it.ask());
            texts.addAll(it.answers());
            it.because().ifPresent(texts::add);
        });
        return new LabEvent.Lesson(
                lesson.name(),
                lesson.title(),
                lesson.goal(),
                progress.step(),
                progress.steps(),
                text,
                session.prediction(),
                unmet,
                hints,
                why,
                notice,
                html(texts.stream()),
                Optional.of(controls));
    }

    private LabEvent.StepControls controls(CheckedStep session, Optional<String> setup) {
        boolean isReady = session.progress().hasBegun() && setup.isEmpty();
        var question = session.question();
        var progress = session.progress();
        boolean wasChecked = progress.failedInARow() > 0 || progress.here().told() || session.isLabMissing();
        var moves = checker.readMoves();
        var guide = new LabEvent.StepGuide(
                StepTools.of(session.lesson(), progress.step()),
                isReady ? checker.forecastDeadEnds(session) : Map.of(),
                wasChecked,
                session.isDeadEnd(),
                session.result(),
                !isReady,
                moves.describeLast(),
                setup,
                isReady ? Optional.of(guideMoves(session, moves)) : Optional.empty());
        return new LabEvent.StepControls(
                session.progress().began(),
                progress.hasBegun() || setup.isPresent()
                        ? session.commands().stream().map(paths).toList()
                        : List.of(),
                question.map(LiveQuestion::ask),
                question.map(LiveQuestion::choices).orElse(List.of()),
                session.lesson().uses("incident"),
                Optional.of(guide));
    }

    /** A step that only states its goal highlights no message until a hint has given the command. */
    private static LabEvent.MoveGuide guideMoves(CheckedStep session, MoveHistory history) {
        var told = Stream.concat(Stream.of(session.text()), session.hints().stream());
        boolean namesMove = !session.progress().met() && told.anyMatch(MESSAGE_COMMAND.asPredicate());
        return new LabEvent.MoveGuide(
                history.listUndoable(),
                session.isDeadEnd() ? history.findDeparture(session.step()) : Optional.empty(),
                namesMove ? history.listNextMessages(session.step()) : List.of());
    }

    private static Optional<Map<String, String>> html(Stream<String> texts) {
        return Optional.of(texts.distinct().collect(Collectors.toMap(it -> it, MarkdownHtml::of)));
    }

    private LabEvent.Lesson none() {
        var notice = store.notice();
        return new LabEvent.Lesson(
                "",
                "",
                "",
                0,
                0,
                "",
                Optional.empty(),
                Optional.empty(),
                List.of(),
                Optional.empty(),
                notice,
                html(notice.stream()),
                Optional.empty());
    }
}
