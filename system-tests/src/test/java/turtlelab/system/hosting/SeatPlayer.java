package turtlelab.system.hosting;

import static org.assertj.core.api.Assertions.assertThat;
import static turtlelab.common.fixture.Eventually.eventually;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import turtlelab.classroom.command.ParsedCommand;
import turtlelab.classroom.command.ShortPaths;
import turtlelab.classroom.lesson.IncidentDefinition;
import turtlelab.classroom.lesson.IncidentRoles;
import turtlelab.classroom.lesson.LabOperation;
import turtlelab.classroom.lesson.Lesson;
import turtlelab.classroom.lesson.LessonLine;
import turtlelab.classroom.lesson.LessonStep;
import turtlelab.classroom.lesson.check.StepHistory;
import turtlelab.classroom.lesson.run.StepChecker;
import turtlelab.classroom.store.IncidentStore;
import turtlelab.classroom.store.ProgressStore;
import turtlelab.drivers.exec.ShellCommand;
import turtlelab.labctl.cli.Labctl;
import turtlelab.labctl.lab.LabFolder;
import turtlelab.labctl.provider.CliSession;
import turtlelab.labctl.provider.LabFinder;

/**
 * A participant who types the solutions of lessons and incidents into a hosted seat's command box. The test reads the
 * seat's files only to learn which value a placeholder means, and when to go on. It types no value that the box has not
 * shown, and fails at a line that a participant could not type.
 */
final class SeatPlayer {
    private static final Pattern PLACEHOLDER = Pattern.compile("\\{[a-z][a-z0-9.-]*}");
    private static final Pattern ORDER = Pattern.compile("(?m)^(orders/\\d+) (\\S+) \\d{4}-");

    /** What the box says if the command before {@code &&} fails. An exit code may be that of a background command. */
    private static final String FAILED = "The commands after it were not run.";

    /** Where a participant would look for a value, in this order. */
    private static final List<String> LOOKUPS =
            List.of("labctl config", "labctl status", "labctl status --json", "labctl lesson", "labctl lesson hint");

    private final ClassParticipant participant;
    private final CliSession session;
    private final LabFolder folder;
    private final StringBuilder seen = new StringBuilder();
    private int typed;
    private int backgroundCommands;

    /** A lesson or an incident that is under way. */
    private record Exercise(Lesson lesson, ProgressStore store, StepChecker checker) {
        StepHistory observe() throws InterruptedException {
            return checker.timeline(lesson, store.progress().orElseThrow());
        }
    }

    SeatPlayer(ClassParticipant participant, Path room, int seat) {
        this.participant = participant;
        var environment = new HashMap<>(System.getenv());
        environment.put("LAB_SEAT", String.valueOf(seat));
        session = Labctl.session(environment, room.resolve(".lab-room/seats/" + seat));
        folder = LabFinder.in(session).location().folder();
    }

    void solveLesson(String name, String engine) throws IOException, InterruptedException {
        start("labctl lesson start %s --engine %s --replace".formatted(name, engine));
        var store = new ProgressStore(folder);
        var exercise = open(store.draft().parse(), store);
        for (int step = 1; step <= exercise.lesson().steps().size(); step++) {
            if (step > 1) {
                succeed("labctl lesson next");
            }
            play(exercise, step);
            awaitSuccess("labctl lesson check");
        }
        assertThat(seen).contains("You have finished this lesson").doesNotContain("Recorded:");
    }

    void solveIncident(String name, String engine) throws IOException, InterruptedException {
        start("labctl incident start %s --engine %s --replace".formatted(name, engine));
        repairIncident();
        awaitSuccess("labctl incident finish");
    }

    private void start(String line) throws IOException, InterruptedException {
        for (; backgroundCommands > 0; backgroundCommands--) {
            participant.post("/console/cancel", Map.of());
            int left = backgroundCommands - 1;
            participant.read((_, running) -> running <= left);
        }
        seen.setLength(0);
        succeed(line);
    }

    private void repairIncident() throws IOException, InterruptedException {
        var incidents = new IncidentStore(folder);
        var roles = IncidentRoles.of(incidents.open().orElseThrow().cast());
        var lesson = incidents.exercise().draft().parseIncident(roles).lesson();
        play(open(lesson, incidents.exercise()), IncidentDefinition.REPAIR);
    }

    private Exercise open(Lesson lesson, ProgressStore store) {
        var programs = session.context().programLocator();
        return new Exercise(lesson, store, new StepChecker(folder, store, () -> LabFinder.findIn(session), programs));
    }

    private void play(Exercise exercise, int step) throws IOException, InterruptedException {
        for (var line : exercise.lesson().step(step).lines(LessonStep.Variant.SOLVE)) {
            switch (line) {
                case LessonLine.Run run when run.args().equals(List.of("incident", "solve")) -> repairIncident();
                case LessonLine.Run run -> run(exercise, run);
                case LessonLine.Timed(var run) -> run(exercise, run);
                case LessonLine.Background(var run) -> {
                    participant.begin(spell(exercise, run) + " &");
                    backgroundCommands++;
                }
                case LessonLine.HttpGet(var url, var filter) ->
                    succeed("curl -s " + expand(exercise, url) + (filter.isEmpty() ? "" : " | grep " + filter));
                case LessonLine.Answer(var text) -> type("labctl lesson answer " + quote(expand(exercise, text)));
                case LessonLine.Until(var state) ->
                    eventually(state.toString(), exercise::observe, it -> it.endsWith(state));
                case LessonLine.Operation operation -> {
                    assertThat(operation.kind()).as("a participant's operation").isEqualTo(LabOperation.REPLAY_ORDERS);
                    replayOrders(operation.subject());
                }
            }
        }
    }

    private void run(Exercise exercise, LessonLine.Run run) throws IOException, InterruptedException {
        var line = spell(exercise, run);
        if (run.fails()) {
            assertThat(type(line)).as(line).contains(FAILED);
        } else if (run.command().matches("ctl|etcdctl|kubectl|incident")) {
            awaitSuccess(line); // it may run into an election, or a cluster that refuses new members for five seconds
        } else {
            succeed(line);
        }
    }

    private void replayOrders(String node) throws IOException, InterruptedException {
        assertThat(succeed("labctl incident")).contains("orders.txt").doesNotContain("incident.d");
        var acknowledged = ORDER.matcher(succeed("cat orders.txt")).results().toList();
        var client = "etcdctl --endpoints " + node;
        var present = awaitSuccess(client + " get orders/ --prefix --keys-only");
        for (var order : acknowledged) {
            if (!present.contains(order.group(1))) {
                awaitSuccess("%s put %s %s".formatted(client, order.group(1), order.group(2)));
            }
        }
    }

    private String spell(Exercise exercise, LessonLine.Run run) throws IOException, InterruptedException {
        var words = new ArrayList<String>();
        if (!run.input().isEmpty()) {
            words.addAll(List.of("printf", quote(expand(exercise, run.input()).replace("\n", "\\n")), "|"));
        }
        if (!ParsedCommand.CLIENTS.contains(run.command())) {
            words.add("labctl");
        }
        for (var arg : run.args()) {
            words.add(quote(expand(exercise, arg)));
        }
        return String.join(" ", words);
    }

    private static String quote(String word) {
        return ShellCommand.of(word).commandLine();
    }

    private String expand(Exercise exercise, String template) throws IOException, InterruptedException {
        var shortened = ShortPaths.apply(template, "{scratch}", "{certs}");
        var placeholders =
                PLACEHOLDER.matcher(shortened).results().map(it -> it.group()).toList();
        if (placeholders.isEmpty()) {
            return shortened;
        }
        var values = eventually(
                        template + " has a value",
                        exercise::observe,
                        it -> it.placeholders().canExpand(shortened))
                .placeholders();
        for (var placeholder : placeholders) {
            if (!placeholder.equals("{engine}")) {
                for (var part : values.expand(placeholder).split("[,=]", -1)) {
                    lookUp(part);
                }
            }
        }
        return values.expand(shortened);
    }

    private void lookUp(String value) throws IOException, InterruptedException {
        for (var line : LOOKUPS) {
            if (seen.indexOf(value) < 0) {
                type(line);
            }
        }
        assertThat(seen).as("what the participant has seen").contains(value);
    }

    private String awaitSuccess(String line) {
        return eventually(line + " succeeds", () -> type(line), it -> !it.contains(FAILED));
    }

    private String succeed(String line) throws IOException, InterruptedException {
        var output = type(line);
        assertThat(output).as(line).doesNotContain(FAILED);
        return output;
    }

    /** Other commands may run in the background, so a second command marks the end of this one. */
    private String type(String line) throws IOException, InterruptedException {
        var mark = "end-of-" + ++typed + ".";
        participant.begin(line + " && echo " + mark);
        var output = participant.read((text, running) -> {
            boolean hasEnded = (text.contains("\n" + mark) || text.contains(FAILED)) && running <= backgroundCommands;
            if (hasEnded) {
                backgroundCommands = running;
            }
            return hasEnded || text.contains("Refused: ");
        });
        assertThat(output).as(line).doesNotContain("Refused: ");
        seen.append(output);
        return output;
    }
}
