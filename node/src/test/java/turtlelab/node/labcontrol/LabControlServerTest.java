package turtlelab.node.labcontrol;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import turtlelab.common.base.ChangeSignal;
import turtlelab.common.base.Clock;
import turtlelab.common.labclock.ClockSpeed;
import turtlelab.common.labclock.LabClock;
import turtlelab.common.labcontrol.ChallengeData;
import turtlelab.common.labcontrol.ControlSocketServer;
import turtlelab.common.labcontrol.LabSocket;
import turtlelab.common.labcontrol.NodeFaults;
import turtlelab.common.labcontrol.ResetRequest;
import turtlelab.common.labcontrol.SafetyRule;
import turtlelab.node.base.TimeSource;
import turtlelab.node.consensus.raft.RaftRules;

class LabControlServerTest {
    private static final NodeFaults A_DAY_AHEAD = new NodeFaults(false, false, 0, 86_400_000, 1);
    private static final LabControlServer.Inspector NO_INSPECTOR = (_, _) -> ControlSocketServer.NOT_UNDERSTOOD;

    @TempDir
    Path data;

    @Test
    void aNodeOutsideALabHasNoControlServer() {
        var lab = new LabControlServer(Map.of(), data);
        lab.listen(NO_INSPECTOR, new ChangeSignal());
        assertThat(data).isEmptyDirectory();
        assertThat(lab.time()).isSameAs(TimeSource.SYSTEM);
        assertThat(lab.disk()).isSameAs(DiskLayer.PLAIN);
    }

    @Test
    void theSocketIsOwnerOnlyAndReplacesAStaleOne() throws Exception {
        var socket = Files.createFile(new LabSocket(data).file());
        var lab = new LabControlServer(Map.of(LabSocket.VARIABLE, "on"), data);
        lab.listen(NO_INSPECTOR, new ChangeSignal());
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(socket)))
                .isEqualTo("rw-------");
        assertThat(LabControlServer.forward(data, A_DAY_AHEAD.line(), System.err))
                .isZero();
        assertThat(lab.time().now()).isAfter(TimeSource.SYSTEM.now().plusSeconds(80_000));
    }

    @Test
    void theLabsClockStopsTheTimeOfTheClusterAndNotThatOfTheMachine() throws Exception {
        var file = data.resolve("clock");
        var time =
                new LabControlServer(Map.of(LabSocket.VARIABLE, "on", LabClock.VARIABLE, file.toString()), data).time();
        assertThat(time.isSlowed()).isFalse();
        LabClock.open(file, Clock.SYSTEM).set(ClockSpeed.HAND, Duration.ZERO);
        long cluster = time.ofCluster().nanos();
        long machine = time.nanos();
        assertThat(time.isSlowed()).isTrue();
        assertThat(time.ofCluster().nanos()).isEqualTo(cluster);
        assertThat(time.nanos()).isGreaterThan(machine);
    }

    @Test
    void theLabClockIsIgnoredUnlessLabControlIsEnabled() {
        var lab = new LabControlServer(
                Map.of(LabClock.VARIABLE, data.resolve("clock").toString()), data);
        assertThat(lab.time().ofCluster()).isSameAs(TimeSource.SYSTEM);
        assertThat(data).isEmptyDirectory();
    }

    @Test
    void theMonotonicClockDriftsAndNeverJumps() {
        var real = new AtomicLong(1000);
        var time = new FaultyTime(new TimeSource() {
            @Override
            public long nanos() {
                return real.get();
            }

            @Override
            public Instant now() {
                return Instant.EPOCH;
            }
        });
        time.set(A_DAY_AHEAD.and(new NodeFaults(false, false, 0, 0, 2)));
        real.addAndGet(100);
        assertThat(time.nanos()).isEqualTo(1200);
        time.set(NodeFaults.NONE);
        real.addAndGet(100);
        assertThat(time.nanos()).isEqualTo(1300);
        assertThat(time.now()).isEqualTo(Instant.EPOCH);
    }

    @ParameterizedTest
    @EnumSource(SafetyRule.class)
    void anOrdinaryNodeRefusesToTurnOffARule(SafetyRule rule) {
        var lab = new LabControlServer(Map.of(LabSocket.VARIABLE, "on"), data);
        lab.listen(NO_INSPECTOR, new ChangeSignal());

        assertThatThrownBy(() -> new LabSocket(data).send(ChallengeData.RULE_OFF + rule))
                .hasMessageContaining("only in the lab of a challenge");
        assertThat(lab.rules()).isSameAs(RaftRules.STRICT);
    }

    @Test
    void aChallengeKeepsAllRulesUntilItsSocketTurnsOneOff() throws IOException {
        new ChallengeData(data).mark();
        var lab = new LabControlServer(Map.of(LabSocket.VARIABLE, "on"), data);
        lab.listen(NO_INSPECTOR, new ChangeSignal());
        assertThat(lab.rules().mayCommit(2, 4)).isFalse();

        new LabSocket(data).send(ChallengeData.RULE_OFF + SafetyRule.OWN_TERM_COMMIT);

        assertThat(lab.rules().mayCommit(2, 4)).isTrue();
        assertThat(lab.rules().readConfirmed(false)).isFalse();
        assertThat(new LabControlServer(Map.of(), data).rules()).isSameAs(RaftRules.STRICT);
    }

    @Test
    void existingDataCannotBecomeAChallenge() throws IOException {
        Files.createDirectory(data.resolve("member"));

        assertThatThrownBy(() -> new ChallengeData(data).mark()).hasMessageContaining("holds data");
    }

    @Test
    void anOrdinaryNodeRefusesAReset() throws Exception {
        var lab = new LabControlServer(Map.of(LabSocket.VARIABLE, "on"), data);
        lab.listen(NO_INSPECTOR, new ChangeSignal());
        assertThatThrownBy(() -> new LabSocket(data).send(ResetRequest.LINE))
                .hasMessageContaining("only the lab of a lesson");
        assertThat(lab.reset().isRequested()).isFalse();
    }
}
