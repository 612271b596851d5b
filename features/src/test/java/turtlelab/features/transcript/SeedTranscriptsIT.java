package turtlelab.features.transcript;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import turtlelab.join.base.Thorough;
import turtlelab.labctl.lab.Engine;

/**
 * Tests that replay the seeds' walkthroughs verbatim, on their addresses and so with their member IDs: on turtled and real etcd, with Debian's etcdctl and ours.
 */
@ParameterizedClass
@MethodSource("turtlelab.features.transcript.TranscriptRunner#engines")
@Execution(ExecutionMode.CONCURRENT)
class SeedTranscriptsIT {

    private static final String TO_TWO = "grow_to_two.transcript";
    private static final String TO_FIVE = "grow_to_five.transcript";

    @Parameter Engine engine;
    @TempDir Path folder;

    @BeforeAll
    static void build() throws Exception {
        Walk.build();
    }

    static Stream<String> orders() {
        return Stream.of(
                        "turtle3 turtle1 turtle2",
                        "turtle1 turtle2 turtle3",
                        "turtle1 turtle3 turtle2",
                        "turtle2 turtle1 turtle3",
                        "turtle2 turtle3 turtle1",
                        "turtle3 turtle2 turtle1")
                .limit(Thorough.times(1, 6));
    }

    @ParameterizedTest
    @MethodSource("orders")
    void threeTurtlesStartInAnyOrder(String order) throws IOException {
        var both = List.of(Walk.Etcdctl.DEBIANS, Walk.Etcdctl.OURS);
        new Walk(folder, engine, both, false).play(order, "three_turtles.transcript");
    }

    @Test
    void labctlWritesTheSettingsThatTheThreeStartWith() throws IOException {
        Walk.on(engine, folder, Walk.Etcdctl.OURS).play("", "settings.transcript");
    }

    @ParameterizedTest
    @EnumSource
    void oneNodeAnswers(Walk.Etcdctl etcdctl) throws IOException {
        Walk.on(engine, folder, etcdctl).play("", "one_node.transcript");
    }

    @Test
    void oneNodeGrowsToTwo() throws IOException {
        Walk.on(engine, folder, Walk.Etcdctl.DEBIANS).play("", TO_TWO);
    }

    @Test
    void itGrowsToFiveByOurEtcdctl() throws IOException {
        Thorough.only("the same walk once more; a scenario grows to five");
        Walk.on(engine, folder, Walk.Etcdctl.OURS).play("", TO_TWO, TO_FIVE);
    }

    @Test
    void itGrowsToFiveThatOutliveAnyTwo() throws IOException {
        Thorough.only("twenty restarts; a scenario has some of them");
        Walk.on(engine, folder, Walk.Etcdctl.DEBIANS)
                .play("", TO_TWO, TO_FIVE, "any_two.transcript");
    }
}
