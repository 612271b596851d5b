package turtlelab.system.commands;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import turtlelab.classroom.store.BuiltInLessons;
import turtlelab.common.fixture.LongTags;
import turtlelab.common.fixture.NeedsEtcd;
import turtlelab.common.fixture.NeedsProgram;
import turtlelab.common.fixture.StartsCluster;
import turtlelab.features.fixture.CommandLineLab;

/** Tests of what lessons promise beyond their checks, which {@code labctl lesson test} does not see. */
@StartsCluster
@Tag(LongTags.EXTENDED)
class LessonClaimsIT {
    private static final Pattern FENCE = Pattern.compile("(?s)```text\n(.*?)```");

    @TempDir
    Path folder;

    @Test
    void aHiddenFaultIsNeitherNamedNorRepaired() throws Exception {
        try (var lab = new CommandLineLab(folder)) {
            lab.succeed("lesson start operations-final");
            lab.succeed("fault heal --all");

            for (var command : List.of("status", "doctor")) {
                assertThat(lab.run(command).output())
                        .contains("turtle3", "stopped", "leaves the cause and its repair to you")
                        .doesNotContain("wipe", "WAL", "replace", "heal ", "compaction");
            }
            assertThat(lab.succeed("fault list")).doesNotContain("wipe");
        }
    }

    /** Whether the replay of old writes fills a new member depends on timing, unless its quota is much smaller. */
    @Test
    @NeedsEtcd
    void theFinalTaskIsSolvedAlthoughTheNewMemberReachesItsQuota() throws Exception {
        try (var lab = new CommandLineLab(folder)) {
            lab.succeed("lesson start operations-final --engine etcd");
            assertThat(lab.run("restart turtle3 --set quota-backend-bytes=1M --force")
                            .output())
                    .contains("has already been bootstrapped");
            lab.succeed("fault add wipe turtle3 --force");

            lab.succeed("lesson solve");

            assertThat(lab.succeed("ctl alarm list")).doesNotContain("NOSPACE");
        }
    }

    @Test
    @NeedsProgram("etcdctl")
    void theFeatureOfClientBugFailsAfterACompactionAndPassesWithTheCure() throws Exception {
        var lesson = BuiltInLessons.fromClassPath("lessons")
                .find("client-bug")
                .orElseThrow()
                .parse();
        var files = listFences(lesson.step(1).text());
        Files.writeString(folder.resolve("client.sh"), files.getFirst());
        Files.writeString(folder.resolve("client.feature"), files.getLast());
        var shownResult = listFences(lesson.step(1).hints().getLast()).getFirst();

        try (var lab = new CommandLineLab(folder)) {
            var faulty = lab.run("test client.feature");
            assertThat(faulty.exitCode()).as(faulty.output()).isEqualTo(7);
            assertThat(faulty.output()).contains(shownResult.lines().toList());

            Files.writeString(
                    folder.resolve("client.sh"),
                    listFences(lesson.step(2).hints().getLast()).getFirst());
            lab.succeed("test client.feature --fail-on-warning");
        }
    }

    private static List<String> listFences(String markdown) {
        return FENCE.matcher(markdown).results().map(it -> it.group(1)).toList();
    }
}
