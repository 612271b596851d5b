package turtlelab.system.operator;

import static org.assertj.core.api.Assertions.assertThat;
import static turtlelab.common.fixture.Eventually.eventually;

import java.io.IOException;
import java.util.HashSet;
import turtlelab.common.base.TestTimeouts;
import turtlelab.features.fixture.CommandLineLab;

/**
 * A comparison of labctl's verdicts with the truth.
 *
 * @param mayHideFlaw whether a cluster in which all nodes serve may still have a problem
 */
record VerdictAudit(OperatedLab lab, StatementAudit statements, boolean mayHideFlaw) {
    private static final int MAX_ATTEMPTS = 5;

    /** What the commands have said about one state. */
    record Verdicts(CommandLineLab.Result status, CommandLineLab.Result doctor, ClusterTruth truth) {}

    /**
     * Fails if a verdict is false, and returns what was printed. Verdicts count only if the truth was the same
     * before and after them, since an election or an exit may be under way.
     */
    Verdicts run() throws IOException, InterruptedException {
        var before = ClusterTruth.of(lab);
        for (int attempt = 1; attempt <= MAX_ATTEMPTS; attempt++) {
            var verdicts = new Verdicts(lab.labctl("status"), lab.labctl("doctor"), before);
            boolean isKillSafe = !before.pids().isEmpty()
                    && lab.labctl("what-if kill turtle1").exitCode() == 0;
            var after = ClusterTruth.of(lab);
            lab.note("# " + after);
            if (after.equals(before)) {
                checkStatus(verdicts.status(), after);
                checkDoctor(verdicts.doctor(), after);
                checkWhatIf(isKillSafe, after);
                statements.check(verdicts.status().output(), after);
                statements.checkExclusions(verdicts.doctor().output());
                checkUp(after);
                return verdicts;
            }
            if (attempt == MAX_ATTEMPTS && before.pids().equals(after.pids()) && statements.runsCopy(after)) {
                checkUnsteadyLab(verdicts);
                return verdicts;
            }
            before = after;
        }
        throw new AssertionError("the lab does not come to rest");
    }

    /**
     * Two etcds with one member ID keep replacing each other's streams to their peers, so the nodes that serve change
     * until one of the two ends. Only what is true at every moment can be checked.
     */
    private void checkUnsteadyLab(Verdicts verdicts) throws IOException {
        lab.note("# not checked while a node runs on copied data: what labctl says about votes and writes");
        assertThat(verdicts.status().exitCode())
                .as("the exit code of status while a node runs on copied data")
                .isEqualTo(5);
        assertThat(verdicts.doctor().exitCode())
                .as("the exit code of doctor while a node runs on copied data")
                .isEqualTo(7);
        statements.checkExclusions(verdicts.status().output());
        statements.checkExclusions(verdicts.doctor().output());
    }

    private void checkStatus(CommandLineLab.Result status, ClusterTruth truth) {
        if (!truth.isHealthy()) {
            assertThat(status.exitCode())
                    .as("the exit code of status in an unhealthy cluster")
                    .isEqualTo(5);
        } else if (truth.isFlawless() && !mayHideFlaw && status.exitCode() != 0) {
            // A stall of the host makes one probe time out, and that verdict is true of its moment.
            eventually(
                    "status finds the cluster healthy",
                    TestTimeouts.ofSeconds(10),
                    () -> lab.labctl("status").exitCode(),
                    it -> it == 0);
        }
        truth.pids()
                .forEach((node, pid) -> assertThat(status.output())
                        .as("the row of a running node")
                        .containsPattern("(?m)^turtle%d .* %d ".formatted(node, pid)));
        for (var member : truth.members()) {
            if (member.node() == 0 && !member.hasStarted()) {
                assertThat(status.output()).as("a member that is no node").contains(member.id());
            }
        }
    }

    /** Stopped and paused nodes are only notes, and so do not change doctor's exit code. */
    private void checkDoctor(CommandLineLab.Result doctor, ClusterTruth truth) {
        if (!(truth.isHealthy() && truth.hasCorrectUrls())
                && truth.answers().size() == lab.nodes().size()) {
            assertThat(doctor.exitCode())
                    .as("the exit code of doctor in a flawed cluster")
                    .isEqualTo(7);
        }
        if (truth.isFlawless() && !mayHideFlaw) {
            assertThat(doctor.exitCode())
                    .as("the exit code of doctor in a healthy cluster")
                    .isZero();
        }
    }

    private static void checkWhatIf(boolean isKillSafe, ClusterTruth truth) {
        if (isKillSafe) {
            var voting = new HashSet<>(truth.answers().keySet());
            voting.addAll(truth.corrupt()); // Wrong data does not stop a member from voting.
            truth.findLeader().ifPresent(voting::add);
            voting.remove(1);
            long left = voting.size();
            assertThat(truth.members())
                    .as("the members of a cluster in which a kill is safe")
                    .isNotEmpty();
            assertThat(2 * left).as("twice the voters that a safe kill leaves").isGreaterThan(truth.countVoters());
        }
    }

    /** Where all nodes run, up changes nothing, and is one more verdict. */
    private void checkUp(ClusterTruth truth) {
        if (!truth.isHealthy() && truth.answers().size() == lab.nodes().size()) {
            assertThat(lab.labctl("up --timeout 6").output()).doesNotContain("The cluster is healthy");
        }
    }
}
