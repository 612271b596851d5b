package turtlelab.node.transport.stats;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import turtlelab.node.base.CapturedLog;
import turtlelab.node.base.MemberId;
import turtlelab.node.consensus.LogPosition;
import turtlelab.node.consensus.RaftMessage;
import turtlelab.node.replica.ManualNodeTime;

final class AppendTrafficTest {
    private static final MemberId SELF = new MemberId(1);
    private static final MemberId PEER = new MemberId(2);

    private final ManualNodeTime time = new ManualNodeTime();
    private final AppendTraffic traffic = new AppendTraffic(time, Duration.ofMillis(100));

    @Test
    void anAppendIsASuccessWhenItIsAcknowledgedAndTakesItsLatency() {
        send(5);
        at(2);
        send(6);
        at(8);
        traffic.received(new RaftMessage.AppendAccepted(PEER, SELF, 1, 6));
        var follower = traffic.follower(PEER);
        assertThat(follower.successes()).isEqualTo(2);
        assertThat(follower.failures()).isZero();
        assertThat(follower.latency()).isEqualTo(new AppendTraffic.Latency(6, 7, 1, 6, 8));
    }

    @Test
    void appendsInFlightFailWhenTheConnectionIsLost() {
        send(5);
        send(6);
        traffic.received(new RaftMessage.AppendAccepted(PEER, SELF, 1, 5));
        traffic.lost(PEER);
        send(7);
        assertThat(traffic.follower(PEER).failures()).isEqualTo(2);
        traffic.reached(PEER);
        send(8);
        traffic.received(new RaftMessage.AppendAccepted(PEER, SELF, 1, 8));
        assertThat(traffic.follower(PEER).successes()).isEqualTo(2);
        assertThat(traffic.follower(PEER).failures()).isEqualTo(2);
    }

    @Test
    void aRejectionCountsAsAResponse() {
        send(5);
        var hint = new LogPosition(1, 1);
        traffic.received(new RaftMessage.AppendRefused(PEER, SELF, 1, 4, hint));
        assertThat(traffic.follower(PEER).successes()).isEqualTo(1);
    }

    @Test
    void aHeartbeatIsLateMoreThanTwoIntervalsAfterTheLastOfItsTermToThatMember() {
        heartbeat(PEER, 1);
        at(200);
        heartbeat(PEER, 1);
        assertThat(traffic.lateHeartbeats()).isZero();
        at(401);
        heartbeat(PEER, 1);
        assertThat(traffic.lateHeartbeats()).isEqualTo(1);
        heartbeat(new MemberId(3), 1);
        at(9_000);
        heartbeat(PEER, 2);
        assertThat(traffic.lateHeartbeats()).isEqualTo(1);
    }

    @Test
    void aLateHeartbeatIsLoggedInEtcdsWords() {
        try (var log = new CapturedLog()) {
            heartbeat(PEER, 1);
            at(200);
            heartbeat(PEER, 1);
            at(450);
            heartbeat(PEER, 1);
            assertThat(log.linesWith("leader failed to send out heartbeat on time"))
                    .singleElement()
                    .asString()
                    .endsWith("took 250 ms, expected less than 200 ms");
        }
    }

    private void heartbeat(MemberId to, long term) {
        traffic.sending(new RaftMessage.Heartbeat(SELF, to, term, 0, 0));
    }

    @Test
    void appendsOfAFormerLeaderAreDiscarded() {
        send(5);
        traffic.received(append(PEER, SELF, 6));
        traffic.lost(PEER);
        assertThat(traffic.follower(PEER).failures()).isZero();
    }

    @Test
    void unacknowledgedAppendsAreBounded() {
        for (int i = 0; i < FollowerAckTracker.MAX_WAITING + 3; i++) {
            send(i);
        }
        assertThat(traffic.follower(PEER).failures()).isEqualTo(3);
    }

    @Test
    void ratesAreThoseOfTheNewestAppendsAndEndWithASecondOfSilence() {
        for (int i = 0; i <= 300; i++) {
            at(i * 10L);
            send(i);
        }
        var sent = traffic.sent();
        assertThat(sent.count()).isEqualTo(301);
        assertThat(sent.perSecond()).isCloseTo(100, within(1.0));
        assertThat(sent.bytesPerSecond()).isCloseTo(6400, within(64.0));
        at(4_001);
        assertThat(traffic.sent()).isEqualTo(new AppendTraffic.Rates(301, 0, 0));
    }

    @Test
    void onlyAppendsAreCounted() {
        traffic.sending(new RaftMessage.Heartbeat(SELF, PEER, 1, 1, 1));
        traffic.received(new RaftMessage.Heartbeat(PEER, SELF, 1, 1, 1));
        traffic.received(append(PEER, SELF, 1));
        assertThat(traffic.sent().count()).isZero();
        assertThat(traffic.received().count()).isEqualTo(1);
    }

    private void send(long lastIndex) {
        traffic.sending(append(SELF, PEER, lastIndex));
    }

    private static RaftMessage append(MemberId from, MemberId to, long lastIndex) {
        return new RaftMessage.AppendEntries(from, to, 1, new LogPosition(lastIndex, 1), List.of(), 1);
    }

    private void at(long millis) {
        time.advance(Duration.ofMillis(millis).minusNanos(time.nanos()));
    }
}
