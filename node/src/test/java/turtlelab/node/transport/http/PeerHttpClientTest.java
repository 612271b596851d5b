package turtlelab.node.transport.http;

import static java.util.concurrent.CompletableFuture.supplyAsync;
import static org.assertj.core.api.Assertions.assertThat;

import io.javalin.Javalin;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import turtlelab.common.base.TestTimeouts;
import turtlelab.node.base.HttpUrl;
import turtlelab.node.base.MemberId;
import turtlelab.node.base.RefusingPort;
import turtlelab.node.base.ServerInfo;
import turtlelab.node.base.TimeSource;
import turtlelab.node.lease.StandaloneLessor;
import turtlelab.node.member.MemberService;
import turtlelab.node.member.PromotionForwarder;
import turtlelab.node.member.ReplicatedMembers;
import turtlelab.node.replica.FakeReplica;
import turtlelab.node.state.MemberTable.MemberInfo;
import turtlelab.node.state.Rejection;
import turtlelab.node.tls.PortTls;

/** Tests the HTTP client and routes of the peer port together. */
final class PeerHttpClientTest {
    private final FakeReplica replica = new FakeReplica();
    private final PeerHttpClient calls = new PeerHttpClient(PortTls.NONE, TestTimeouts.ofSeconds(30));
    private final MemberService members = new ReplicatedMembers(
            replica,
            new ReplicatedMembers.Dependencies(_ -> Optional.of(Duration.ofMinutes(1)), calls, TimeSource.SYSTEM),
            true,
            1);
    private final Javalin server = Javalin.create(config -> {
        config.startup.showJavalinBanner = false;
        config.routes.before(_ -> stayBusy());
        new PeerRoutes(replica, members, StandaloneLessor.of(replica), TimeSource.SYSTEM, ServerInfo.DEFAULT)
                .addTo(config);
    });

    private RefusingPort unreachable;
    private volatile Duration busyFor = Duration.ZERO;

    private void stayBusy() throws InterruptedException {
        var _ = new Semaphore(0).tryAcquire(busyFor.toMillis(), TimeUnit.MILLISECONDS);
    }

    @BeforeEach
    void open() throws IOException {
        unreachable = new RefusingPort();
        server.start("127.0.0.1", 0);
    }

    @AfterEach
    void close() throws IOException {
        unreachable.close();
        server.stop();
    }

    @Test
    void theClusterIsSeenAsTheMemberSeesIt() {
        members.add(List.of("http://h:1"), true).join();
        var clusterInfo = calls.fetchFirst(List.of(HttpUrl.parse(unreachable.url()), url()))
                .orElseThrow();
        assertThat(clusterInfo.cluster()).isEqualTo(FakeReplica.CLUSTER);
        assertThat(clusterInfo.members())
                .containsExactlyElementsOf(members.list().list());
    }

    @Test
    void unreachablePeersGiveNoClusterInfo() {
        assertThat(calls.fetchFirst(List.of(HttpUrl.parse(unreachable.url())))).isEmpty();
        assertThat(calls.fetchFirst(List.of())).isEmpty();
    }

    /** A wiped node that assumed the others were down would vote as if it still had its state. */
    @Test
    void aBusyMemberIsWaitedFor() {
        busyFor = Duration.ofMillis(2_500);
        assertThat(calls.fetchFirst(List.of(url()))).isPresent();
    }

    @Test
    void theFirstResponseIsUsedWhileAnotherPeerHangs() throws IOException {
        try (var silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            var other = HttpUrl.parse("http://127.0.0.1:" + silent.getLocalPort());
            assertThat(calls.fetchFirst(List.of(url()))).isPresent(); // The first request is slower.
            assertThat(supplyAsync(() -> calls.fetchFirst(List.of(other, url()))))
                    .succeedsWithin(TestTimeouts.ofSeconds(6))
                    .matches(Optional::isPresent);
        }
    }

    @Test
    void theLeaderPromotesALearnerOrSaysWhyNot() {
        var learner = members.add(List.of("http://h:1"), true).join();
        var id = ((MemberService.Response.Changed) learner).member().id();
        assertThat(promote(id)).isEqualTo(new PromotionForwarder.Reply(true, Optional.empty()));
        assertThat(promote(id)).isEqualTo(refused(Rejection.NOT_A_LEARNER));
        assertThat(promote(new MemberId(5))).isEqualTo(refused(Rejection.MEMBER_NOT_FOUND));
    }

    @Test
    void anUnresponsiveLeaderIsReportedAsNotReached() {
        assertThat(promote(unreachable.url(), new MemberId(5)).reached()).isFalse();
    }

    private PromotionForwarder.Reply promote(MemberId id) {
        return promote(url().toString(), id);
    }

    private PromotionForwarder.Reply promote(String url, MemberId id) {
        var leader = new MemberInfo(FakeReplica.SELF, "a", List.of(url), List.of(), false);
        return calls.promote(leader, id).join();
    }

    private static PromotionForwarder.Reply refused(Rejection rejection) {
        return new PromotionForwarder.Reply(true, Optional.of(rejection));
    }

    private HttpUrl url() {
        return HttpUrl.parse("http://127.0.0.1:" + server.port());
    }
}
