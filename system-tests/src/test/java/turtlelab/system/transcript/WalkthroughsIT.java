package turtlelab.system.transcript;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import turtlelab.common.fixture.LongTags;
import turtlelab.common.fixture.ThoroughMode;
import turtlelab.labctl.lab.Engine;

/**
 * Tests that replay walkthroughs of manual cluster setup, on fixed addresses and so with fixed member
 * IDs: on turtled or real etcd, with Debian's etcdctl and ours.
 */
class WalkthroughsIT {

    private static final String TO_TWO = "grow_to_two.transcript";
    private static final String TO_FIVE = "grow_to_five.transcript";

    private final Engine engine = TranscriptRunner.chosenEngine();

    @TempDir
    Path folder;

    @BeforeAll
    static void build() throws Exception {
        TranscriptRunner.build();
    }

    static Stream<String> orders() {
        return Stream.of(
                        "turtle3 turtle1 turtle2",
                        "turtle1 turtle2 turtle3",
                        "turtle1 turtle3 turtle2",
                        "turtle2 turtle1 turtle3",
                        "turtle2 turtle3 turtle1",
                        "turtle3 turtle2 turtle1")
                .limit(ThoroughMode.times(1, 6));
    }

    @ParameterizedTest
    @MethodSource("orders")
    void threeTurtlesStartInAnyOrder(String order) throws IOException {
        var both = List.of(TranscriptRunner.Etcdctl.DEBIANS, TranscriptRunner.Etcdctl.OURS);
        new TranscriptRunner(folder, engine, both, false).run(order, "three_turtles.transcript");
    }

    @Test
    void labctlWritesTheSettingsThatTheThreeStartWith() throws IOException {
        TranscriptRunner.on(engine, folder, TranscriptRunner.Etcdctl.OURS).run("", "settings.transcript");
    }

    @ParameterizedTest
    @EnumSource
    void oneNodeAnswers(TranscriptRunner.Etcdctl etcdctl) throws IOException {
        TranscriptRunner.on(engine, folder, etcdctl).run("", "one_node.transcript");
    }

    @Test
    void oneNodeGrowsToTwo() throws IOException {
        TranscriptRunner.on(engine, folder, TranscriptRunner.Etcdctl.DEBIANS).run("", TO_TWO);
    }

    @Test
    @Tag(LongTags.EXTENDED)
    void itGrowsToFiveByOurEtcdctl() throws IOException {
        TranscriptRunner.on(engine, folder, TranscriptRunner.Etcdctl.OURS).run("", TO_TWO, TO_FIVE);
    }

    @Test
    @Tag(LongTags.EXTENDED)
    void itGrowsToFiveAndToleratesAnyTwoFailures() throws IOException {
        TranscriptRunner.on(engine, folder, TranscriptRunner.Etcdctl.DEBIANS)
                .run("", TO_TWO, TO_FIVE, "any_two.transcript");
    }
}
