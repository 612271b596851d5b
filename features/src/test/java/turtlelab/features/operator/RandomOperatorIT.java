package turtlelab.features.operator;

import static org.assertj.core.api.Assertions.assertThat;
import static turtlelab.common.fixture.Eventually.eventually;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.random.RandomGenerator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import turtlelab.common.base.TestTimeouts;
import turtlelab.common.fixture.NeedsEtcd;
import turtlelab.common.fixture.NeedsProgram;
import turtlelab.drivers.exec.ShellOutput;

/**
 * Tests that no verdict of labctl is false after a short sequence of mishaps, and that typing doctor's advice ends in a
 * healthy cluster with its keys. {@code -Doperator.first=N -Doperator.seeds=N} choose the seeds, and {@code
 * -Dlab.engine=etcd} the engine.
 */
@NeedsProgram("etcdctl")
@EnabledOnOs(value = OS.LINUX, disabledReason = "it reads the process table from /proc")
class RandomOperatorIT {
    private static final int MAX_MISHAPS = 3;
    private static final int MAX_ROUNDS = 6;
    private static final Pattern COMMAND = Pattern.compile("`\\S*labctl ([^`]+)`");

    @TempDir
    Path folder;

    private final KeyLedger keys = new KeyLedger();
    private String engine = System.getProperty("lab.engine", "turtled");

    private interface Sequence {
        void apply(RandomOperator operator) throws IOException, InterruptedException;
    }

    static LongStream seeds() {
        long first = Long.getLong("operator.first", 1);
        return LongStream.range(first, first + Long.getLong("operator.seeds", 2));
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void verdictsAreTrueAndTheAdviceRepairs(long seed) throws Exception {
        var random = new SplittableRandom(seed);
        int nodes = random.nextInt(4) == 0 ? 1 : 3;
        var mishaps = random.ints(random.nextInt(1, MAX_MISHAPS + 1), 0, Mishap.values().length)
                .mapToObj(List.of(Mishap.values())::get)
                .toList();
        play(nodes, random, operator -> {
            operator.lab().note("# seed %d: %s".formatted(seed, mishaps));
            var truth = ClusterTruth.of(operator.lab());
            for (var mishap : mishaps) {
                keys.write(operator.lab(), truth);
                operator.cause(mishap, truth);
                truth = ClusterTruth.of(operator.lab());
            }
            keys.write(operator.lab(), truth);
        });
    }

    @Test
    void aMemberThatNeverStartedIsSeenAndStarted() throws Exception {
        play(1, new SplittableRandom(0), operator -> {
            var lab = operator.lab();
            assertThat(lab.change(1, "member add turtle2 --learner --peer-urls=" + lab.peerUrl(2)))
                    .isTrue();
        });
    }

    @Test
    void theWrongPeerUrlAfterARestoreIsSeenAndCorrected() throws Exception {
        play(1, new SplittableRandom(0), it -> it.restore(List.of(1), false));
    }

    /** An etcd on a copy of turtle3's data may rename that member before it exits. A setting does so every time. */
    @Test
    @NeedsEtcd
    void aNodeIsReplacedAlthoughAnotherMemberHasItsName() throws Exception {
        engine = "etcd";
        play(3, new SplittableRandom(0), operator -> {
            var lab = operator.lab();
            var rename = "sed -i '/^ETCD_NAME=/s/turtle./%s/' .lab/turtle3/*.conf";
            lab.labctl("stop turtle3");
            lab.shell(rename.formatted("turtle2"));
            lab.labctl("start turtle3");
            lab.shell(rename.formatted("turtle3"));
            eventually(
                    "the member is renamed",
                    () -> !lab.etcdctl(1, "member list").out().contains("turtle3"));

            assertThat(lab.labctl("replace turtle2").exitCode()).isZero();
            assertThat(lab.labctl("doctor").output())
                    .contains("turtle3: the member list calls it turtle2", "labctl restart turtle3`");
        });
    }

    private void play(int nodes, RandomGenerator random, Sequence sequence) throws Exception {
        try (var lab = new OperatedLab(folder, engine)) {
            try {
                lab.create(nodes);
                keys.write(
                        lab,
                        eventually("the new lab is healthy", () -> ClusterTruth.of(lab), ClusterTruth::isFlawless));
                assertThat(lab.etcdctl(1, "snapshot save first.db").succeeded()).isTrue();
                sequence.apply(new RandomOperator(lab, keys, random));
                followAdvice(lab);
                checkRepaired(lab);
            } finally {
                System.out.println(lab.transcript());
            }
        }
    }

    private void followAdvice(OperatedLab lab) throws InterruptedException {
        for (int round = 0; ; round++) {
            var advice = new VerdictAudit(lab)
                    .run()
                    .lines()
                    .filter(it -> it.strip().startsWith("fix: "))
                    .collect(Collectors.joining("\n"));
            var commands =
                    COMMAND.matcher(advice).results().map(it -> it.group(1)).toList();
            if (commands.isEmpty()) {
                return;
            }
            assertThat(round).as("the rounds of advice").isLessThan(MAX_ROUNDS);
            keys.noteAdvice(advice);
            for (var command : commands) {
                lab.labctl(command);
            }
        }
    }

    private void checkRepaired(OperatedLab lab) {
        var truth = eventually(
                "the repaired lab is healthy",
                TestTimeouts.ofSeconds(15),
                () -> ClusterTruth.of(lab),
                ClusterTruth::isFlawless);
        assertThat(truth.answers().keySet()).containsExactlyElementsOf(lab.nodes());
        eventually(
                "a write succeeds",
                TestTimeouts.ofSeconds(15),
                () -> lab.etcdctl(1, "put key/last value"),
                ShellOutput::succeeded);
        for (int node : lab.nodes()) {
            var stored = eventually(
                    "the keys are read",
                    () -> lab.etcdctl(node, "get key/ --prefix --keys-only"),
                    ShellOutput::succeeded);
            var missing = new TreeSet<>(keys.required());
            missing.add("key/last");
            stored.out().lines().forEach(missing::remove);
            assertThat(missing)
                    .as("the acknowledged keys that turtle%d lacks", node)
                    .isEmpty();
        }
    }
}
