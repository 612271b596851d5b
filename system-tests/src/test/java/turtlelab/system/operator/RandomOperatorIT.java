package turtlelab.system.operator;

import static org.assertj.core.api.Assertions.assertThat;
import static turtlelab.common.fixture.Eventually.eventually;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import turtlelab.common.fixture.LongTags;
import turtlelab.common.fixture.NeedsEtcd;
import turtlelab.common.fixture.NeedsProgram;

/**
 * Tests that no verdict of labctl is false after up to three mishaps, and that typing its advice ends in a healthy
 * cluster with equal hashes within eight rounds. The real etcdctl and the process table give the truth. Even if the
 * advice has warned of it, the test fails when:
 *
 * <ul>
 *   <li>the repaired cluster lacks a key that a majority of the members still held;
 *   <li>a key that was readable on any node is neither in the cluster nor in a kept copy;
 *   <li>a command wipes a member whose data was usable, while such members were a majority;
 *   <li>a repaired member has a changed value, although another member had the right one;
 *   <li>{@code status} is wrong about writes, voting members, a full database or a WAL;
 *   <li>a cause is ruled out that the node's files or the firewall show;
 *   <li>the same advice comes twice in the same state;
 *   <li>the diagnosis names none of the mishaps, or a cause that no mishap explains.
 * </ul>
 *
 * <p>Edited settings name only the test's own network and folder. Closing a port needs root and {@code nft}. {@code
 * -Doperator.first=N -Doperator.seeds=N} choose the seeds, and {@code -Dlab.engine=etcd} the engine. Seeds from 1000 on
 * also draw mishaps that affect all nodes alike. A seed repeats the mishaps, but not their timing.
 */
@NeedsProgram("etcdctl")
@EnabledOnOs(value = OS.LINUX, disabledReason = "it reads the process table from /proc")
class RandomOperatorIT {
    private static final int MAX_MISHAPS = 3;

    /** A quota that is quick to fill, and passwords that are quick to check. */
    private static final String SETTINGS = " --set quota-backend-bytes=4M --set bcrypt-cost=4";

    @TempDir
    Path folder;

    private String engine = System.getProperty("lab.engine", "turtled");

    private interface Sequence {
        void apply(RepairDrill drill, ClusterTruth start) throws IOException, InterruptedException;
    }

    static LongStream seeds() {
        long first = Long.getLong("operator.first", Mishap.FIRST_SEED_OF_ALL);
        return LongStream.range(first, first + Long.getLong("operator.seeds", 2));
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    @Tag(LongTags.SEARCH)
    void verdictsAreTrueAndTheAdviceRepairs(long seed) throws Exception {
        var random = new SplittableRandom(seed);
        int nodes = random.nextInt(4) == 0 ? 1 : 3;
        var mishaps = Stream.generate(() -> Mishap.draw(random, seed))
                .limit(random.nextInt(1, MAX_MISHAPS + 1))
                .toList();
        boolean usesTls = random.nextInt(5) == 0 || mishaps.stream().anyMatch(Mishap::needsTls);
        var snapshots = mishaps.contains(Mishap.LOSE_DATABASES) ? " --set snapshot-count=5" : "";
        play(nodes + (usesTls ? " --tls" : "") + snapshots, random.nextBoolean(), (drill, start) -> {
            drill.lab.note("# seed %d: %s".formatted(seed, mishaps));
            var truth = start;
            for (var mishap : mishaps) {
                drill.keys.write(truth);
                // Each mishap has its own generator, so that one that is skipped does not change the others.
                new RandomOperator(drill.lab, drill, random.split()).cause(mishap, truth);
                truth = drill.statements.auditStatus();
            }
            drill.keys.write(truth);
        });
    }

    @Test
    void aMemberThatNeverStartedIsSeenAndStarted() throws Exception {
        play("1", false, (drill, _) -> {
            var lab = drill.lab;
            drill.causes.noteApplied(List.of("member-unstarted"));
            assertThat(lab.change(1, "member add turtle2 --learner --peer-urls=" + lab.peerUrl(2)))
                    .isTrue();
        });
    }

    @Test
    void theWrongPeerUrlAfterARestoreIsSeenAndCorrected() throws Exception {
        play("1", false, (drill, _) -> {
            drill.causes.noteApplied(List.of("peer-url"));
            new RandomOperator(drill.lab, drill, new SplittableRandom(0)).restore(List.of(1), false);
        });
    }

    /** These seeds have a log that lacks writes, copied data, a closed client port, and a wrong URL under TLS. */
    @ParameterizedTest(name = "seed {0}")
    @ValueSource(longs = {20, 48, 235, 245, 258, 259, 260})
    @NeedsEtcd
    void seedsThatOnceFailedOnEtcdPass(long seed) throws Exception {
        engine = "etcd";
        verdictsAreTrueAndTheAdviceRepairs(seed);
    }

    /** These seeds have one restored node, a wiped node behind a closed port, and a missing identity file. */
    @ParameterizedTest(name = "seed {0}")
    @ValueSource(longs = {153, 160, 230, 352})
    @Tag(LongTags.EXTENDED)
    void seedsThatOnceFailedPass(long seed) throws Exception {
        verdictsAreTrueAndTheAdviceRepairs(seed);
    }

    /** An etcd on a copy of turtle3's data may rename that member before it exits. A setting does so every time. */
    @Test
    @NeedsEtcd
    void aNodeIsReplacedAlthoughAnotherMemberHasItsName() throws Exception {
        engine = "etcd";
        play("3", false, (drill, _) -> {
            var lab = drill.lab;
            drill.causes.noteApplied(List.of("member-name"));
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

    private void play(String arguments, boolean prefersStatus, Sequence sequence) throws Exception {
        try (var lab = new OperatedLab(folder, engine)) {
            try {
                var drill = new RepairDrill(lab);
                var start = drill.begin(arguments + SETTINGS, 1);
                assertThat(lab.etcdctl(1, "snapshot save first.db").succeeded()).isTrue();
                sequence.apply(drill, start);
                drill.repair(prefersStatus);
            } finally {
                System.out.println(lab.transcript());
            }
        }
    }
}
