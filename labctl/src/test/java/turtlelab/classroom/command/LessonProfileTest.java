package turtlelab.classroom.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import turtlelab.classroom.lesson.format.LessonCatalog;
import turtlelab.classroom.lesson.format.LessonCommands;
import turtlelab.classroom.lesson.format.RawLesson;
import turtlelab.classroom.store.BuiltInLessons;
import turtlelab.labctl.lab.ProgramLocator;

class LessonProfileTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "sh -c id",
                "labctl exec turtle1 -- id",
                "labctl lesson stop",
                "labctl status --watch",
                "labctl status --bogus",
                "etcdctl bogus",
                "etcdctl --prefix get lock a id",
                "etcdctl --prefix get watch a -- id",
                "etcdctl lock a id &",
                "etcdctl --user get lock a id &",
                "etcdctl watch a -- id &",
                "etcdctl watch -i &",
                "etcdctl watch a",
                "labctl ctl exec-watch a id",
                "etcdctl make-mirror {turtle1}",
                "etcdctl snapshot save /tmp/x",
                "etcdctl snapshot save {scratch}/../x",
                "etcdutl snapshot restore {scratch}/x",
                "etcdutl snapshot restore {scratch}/x --data-dir=x",
                "etcdctl --endpoints {turtle1},other.invalid:2379 get a",
                "etcdctl --endpoints={turtle1}@other.invalid get a",
                "labctl ctl -endpoints other.invalid ls",
                "labctl ctl member add x http://other.invalid",
                "etcdctl --key /tmp/key get a",
                "labctl restart --binary /bin/sh",
                "labctl restart --set turtle1:log-outputs=x",
                "labctl up --set listen-metrics-urls=http://0.0.0.0:1",
                "labctl up --driver cloud",
                "labctl up @arguments",
                "labctl check --history x",
                "labctl doctor --report",
                "labctl doctor --report=x",
                "labctl check /tmp/x",
                "labctl fault script ../x.yaml",
                "labctl dns records --api http://other.invalid",
                "labctl kube up -- --audit-log-path=x",
                "labctl time --seat 2",
                "kubectl get pods --kubeconfig x",
                "kubectl create secret generic a --from-file x",
                "kubectl plugin list",
                "curl -s http://other.invalid/metrics"
            })
    void aLineThatCouldLeaveTheLabIsRefusedWithItsPlace(String line) {
        assertThatThrownBy(() -> validate(line)).hasMessageStartingWith("small/lesson.yaml:10: ");
        assertThat(LessonCommands.ofText(line)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "labctl ctl snapshot save {scratch}/s.db",
                "etcdctl watch a --prefix &",
                "etcdctl lock a --ttl 5 &",
                "etcdctl alarm list",
                "etcdctl put a -- -1",
                "etcdctl put site http://other.invalid",
                "labctl fault add clock-offset turtle1 -10m",
                "labctl restart --set quota-backend-bytes=8M",
                "curl -s {leader}/metrics | grep fsync"
            })
    void snapshotsWatchesLocksAlarmsAndMetricsAreAllowed(String line) {
        assertThat(LessonCommands.ofText(line)).isPresent();
    }

    @Test
    void anExpandedAddressMustHaveAPortOfTheLab() {
        assertThat(check("ctl --endpoints http://127.0.0.2:2379 get a").name()).isEqualTo("v3 get");
        assertThatThrownBy(() -> check("ctl --endpoints http://127.0.0.2:1 get a"))
                .hasMessageContaining("not an address of the lab");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"labctl up --nodes {clusters}", "labctl status --force", "labctl kube up -- --audit-log-path=x"})
    void aLineThatItsProgramRejectsNeverRuns(String line) {
        assertThatThrownBy(() -> check(line.substring("labctl ".length()))).isInstanceOf(RefusedLineException.class);
    }

    @Test
    void aPlaceholderMayStandForANumber() {
        assertThatCode(() -> validate("labctl up --nodes {clusters}")).doesNotThrowAnyException();
    }

    @Test
    void aMisspeltCommandGetsASuggestion() {
        assertThatThrownBy(() -> validate("labctl kil leader")).hasMessageContaining("did you mean 'kill'");
    }

    @Test
    void theBuiltInLessonsAndIncidentsAreAllowed() {
        var programs = ProgramLocator.ofThisMachine(Map.of());
        assertThat(BuiltInLessons.of(programs).sources()).isNotEmpty().allSatisfy(LessonCommands::validate);
        assertThat(BuiltInLessons.incidents(programs).sources()).isNotEmpty().allSatisfy(LessonCommands::validate);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "77229422-lessons.zip",
                "d72d6ad8-lessons.zip",
                "d72d6ad8-incidents.zip",
                "dc4735ab-lessons.zip",
                "dc4735ab-incidents.zip",
                "9f0e8fd0-lessons.zip",
                "9f0e8fd0-incidents.zip"
            })
    void thoseOfEarlierVersionsAreAllowed(String archive) throws IOException {
        try (var zip = FileSystems.newFileSystem(Path.of("src/test/resources/compatibility", archive))) {
            assertThat(LessonCatalog.at(zip.getPath("/")).sources())
                    .isNotEmpty()
                    .allSatisfy(LessonCommands::validate);
        }
    }

    @Test
    void theCommandsOfAnIncidentAreCheckedToo() {
        var incident = BuiltInLessons.incidents(ProgramLocator.ofThisMachine(Map.of()))
                .sources()
                .getFirst();
        var files = new HashMap<>(incident.files());
        files.put(
                RawLesson.RULES,
                files.get(RawLesson.RULES).replaceFirst("- (labctl|etcdctl) .*", "- labctl exec turtle1 id"));

        assertThatThrownBy(() -> LessonCommands.validate(new RawLesson("own", "own", files)))
                .hasMessageContaining("`labctl exec` could reach beyond your lab");
    }

    private static ParsedCommand check(String line) {
        var list =
                new AllowList(CommandProfile.LESSON, new LessonScope("127.0.0.2:2379"::equals, "/s", "/c", List.of()));
        return list.check(List.of(line.split(" ", -1)), "", Map.of()).command();
    }

    private static void validate(String line) {
        var rules = """
            title: Small
            goal: You can.
            minutes: 5
            why: Because.
            start: { nodes: 3 }
            steps:
              - name: kill
                check: [{ now: { healthy: 2 }, else: All run. }]
                solve:
                  - %s
            """;
        var files = Map.of(RawLesson.RULES, rules.formatted(line), RawLesson.TEXT, "# kill\nKill one.\n");
        LessonCommands.validate(new RawLesson("01-small", "small", files));
    }
}
