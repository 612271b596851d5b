package turtlelab.system.hosting;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.net.http.HttpClient;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import turtlelab.classroom.agenda.AgendaPlan;
import turtlelab.classroom.lesson.Lesson;
import turtlelab.classroom.lesson.format.RawLesson;
import turtlelab.classroom.lesson.run.LessonPrograms;
import turtlelab.classroom.store.BuiltInLessons;
import turtlelab.classroom.store.LessonTarget;
import turtlelab.common.fixture.LongTags;
import turtlelab.common.fixture.NeedsEtcd;
import turtlelab.common.fixture.StartsCluster;
import turtlelab.common.fixture.TestNetwork;
import turtlelab.common.fixture.UsesFixedAddresses;
import turtlelab.features.fixture.ClassHost;
import turtlelab.labctl.lab.EngineChoice;
import turtlelab.labctl.lab.ProgramLocator;

/**
 * Solves every built-in lesson and incident through a hosted seat's command box, on etcd if the full day's agenda says
 * so. It fails at a line that the seat refuses, and at a value, such as a member's ID, that no command has shown to the
 * participant. {@code -Dexercises=NAME,NAME} selects some.
 */
@StartsCluster
@NeedsEtcd
@EnabledOnOs(OS.LINUX)
@UsesFixedAddresses
@Tag(LongTags.EXTENDED)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class HostedCourseIT {
    private static final ProgramLocator PROGRAMS = ProgramLocator.ofThisMachine(System.getenv());

    private final HttpClient client = HttpClient.newHttpClient();
    private ClassHost host;
    private SeatPlayer player;
    private List<String> onEtcd;

    @BeforeAll
    void takeASeat(@TempDir Path folder) throws Exception {
        onEtcd = AgendaPlan.load("full-day", folder, PROGRAMS).entries().stream()
                .filter(it -> it.item().engine().equals("etcd"))
                .flatMap(it -> it.exercises().stream())
                .map(RawLesson::name)
                .toList();
        var address = TestNetwork.allocate().address(1);
        host = new ClassHost(folder, "labctl room serve --no-open --host-labs --listen " + address);
        var participant = new ClassParticipant(client, host.link());
        assertThat(participant.join(host.link(), "Ada")).contains("token");
        player = new SeatPlayer(participant, folder, 1);
    }

    @AfterAll
    void closeTheRoom() throws InterruptedException {
        client.shutdownNow();
        host.close();
    }

    static Stream<String> lessons() {
        return select(BuiltInLessons.of(PROGRAMS).names());
    }

    static Stream<String> incidents() {
        return select(BuiltInLessons.incidents(PROGRAMS).names());
    }

    private static Stream<String> select(List<String> names) {
        var selected = System.getProperty("exercises", "");
        return names.stream()
                .filter(it ->
                        selected.isEmpty() || List.of(selected.split(",", -1)).contains(it));
    }

    @ParameterizedTest(allowZeroInvocations = true)
    @MethodSource("lessons")
    void aLessonIsSolved(String name) throws Exception {
        player.solveLesson(
                name,
                chooseEngine(
                        BuiltInLessons.of(PROGRAMS).find(name).orElseThrow().parse()));
    }

    @ParameterizedTest(allowZeroInvocations = true)
    @MethodSource("incidents")
    void anIncidentIsSolved(String name) throws Exception {
        var incident =
                BuiltInLessons.incidents(PROGRAMS).find(name).orElseThrow().parseIncident();
        player.solveIncident(name, chooseEngine(incident.lesson()));
    }

    /** Skips the test if this machine lacks a program that the exercise needs. */
    private String chooseEngine(Lesson lesson) {
        var engine = onEtcd.contains(lesson.name()) ? "etcd" : "turtled";
        var obstacle =
                new LessonPrograms(PROGRAMS, lesson, new LessonTarget(EngineChoice.parse(engine), false)).obstacle();
        assumeTrue(obstacle.isEmpty(), () -> lesson.name() + " cannot start, since " + obstacle.orElseThrow());
        return engine;
    }
}
