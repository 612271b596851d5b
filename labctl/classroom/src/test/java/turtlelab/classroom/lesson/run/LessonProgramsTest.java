package turtlelab.classroom.lesson.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import turtlelab.classroom.lesson.format.LessonFixtures;
import turtlelab.classroom.store.LessonTarget;
import turtlelab.labctl.fixture.TestLabs;
import turtlelab.labctl.lab.EngineChoice;
import turtlelab.labctl.tools.ToolVersion;

/** Tests of which lessons can run with the installed programs, and of the advice for the others. */
class LessonProgramsTest {
    @TempDir
    Path folder;

    /** Each installed release has a folder of its own, and an etcdutl from 3.5 on. */
    private LessonPrograms programs(String need, String engine, String releases, boolean onMachines) {
        var path = new ArrayList<Path>();
        for (var release : releases.isEmpty() ? List.<String>of() : List.of(releases.split(" ", -1))) {
            path.add(folder.resolve(release));
            TestLabs.writeProgram(path.getLast().resolve("etcd"), release);
            if (!release.startsWith("3.4")) {
                TestLabs.writeProgram(path.getLast().resolve("etcdutl"), release);
            }
        }
        var lesson = LessonFixtures.with("minutes: 5", "minutes: 5\nneeds: [%s]".formatted(need))
                .parse();
        return new LessonPrograms(
                TestLabs.locator(path), lesson, new LessonTarget(EngineChoice.parse(engine), onMachines));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            local          | etcd    | ''             | there is no etcd on the PATH
            turtled        | etcd    | 3.5.30         | only turtled has
            restore        | etcd    | 3.4.23         | no etcdutl or etcdctl beside etcd
            revision-bump  | etcd    | 3.4.23         | etcd 3.5.10 or later
            kubernetes     | turtled | ''             | tools install kubernetes
            etcd-upgrade   | etcd    | 3.4.23 3.6.5   | two consecutive minor versions
            etcd-downgrade | etcd    | 3.4.23 3.5.30  | it needs etcd 3.5 and 3.6
            v2             | etcd    | 3.6.5          | no longer has the v2 API
            """)
    void anUnmetNeedIsExplained(String need, String engine, String releases, String advice) {
        assertThat(programs(need, engine, releases, false).obstacle())
                .get()
                .asString()
                .contains(advice);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            disk-faults    | turtled | ''
            restore        | turtled | ''
            revision-bump  | etcd    | 3.4.23 3.5.30
            etcd-upgrade   | etcd    | 3.5.30 3.4.23
            etcd-downgrade | etcd    | 3.5.30 3.6.5
            v2             | etcd    | 3.5.30
            """)
    void aNeedThatIsMetAsksForNoDownload(String need, String engine, String releases) {
        var programs = programs(need, engine, releases, false);

        assertThat(programs.obstacle()).isEmpty();
        assertThat(programs.missingTools()).isEmpty();
        assertThat(programs.findMissingEtcd()).isEmpty();
    }

    @Test
    void anUpgradeBeginsWithTheOlderReleaseAndAKitGetsBoth() {
        var programs = programs("etcd-upgrade", "etcd", "3.5.30 3.4.23", false);

        assertThat(programs.placeholders())
                .containsEntry("older-version", "3.4")
                .containsEntry("newer-version", "3.5");
        assertThat(programs.realPrograms())
                .containsExactly(
                        folder.resolve("3.4.23/etcd"), folder.resolve("3.5.30/etcd"), folder.resolve("3.5.30/etcdutl"));
    }

    @Test
    void theMissingReleasesAreNamed() {
        var programs = programs("kubernetes, etcd-downgrade", "etcd", "", false);

        assertThat(programs.missingTools())
                .isEqualTo(Stream.of("kubernetes", "etcd@3.5", "etcd@3.6")
                        .map(ToolVersion::parse)
                        .toList());
        assertThat(programs.findMissingEtcd()).get().asString().contains("tools install etcd@3.5");
    }

    @Test
    void aLessonOnMachinesNeedsAllOfThemAndNoLocalProcess() {
        assertThat(programs("restore", "turtled", "", true).obstacle(Optional.empty()))
                .get()
                .asString()
                .contains("it needs 3 machines, and there are 0");
        assertThat(programs("local", "turtled", "", true).obstacle(Optional.empty()))
                .get()
                .asString()
                .contains("it needs local processes");
    }
}
