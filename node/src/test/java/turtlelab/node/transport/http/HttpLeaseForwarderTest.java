package turtlelab.node.transport.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.javalin.Javalin;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import turtlelab.common.base.TestTimeouts;
import turtlelab.node.base.Bytes;
import turtlelab.node.base.MemberId;
import turtlelab.node.base.RefusingPort;
import turtlelab.node.base.ServerInfo;
import turtlelab.node.base.TimeSource;
import turtlelab.node.consensus.RaftRole;
import turtlelab.node.consensus.StateMachine.RoleChange;
import turtlelab.node.http.FakeMembers;
import turtlelab.node.lease.LeaseResult;
import turtlelab.node.lease.Lessor;
import turtlelab.node.lease.StandaloneLessor;
import turtlelab.node.lease.TimeToLiveRequest;
import turtlelab.node.replica.FakeReplica;
import turtlelab.node.state.Command;
import turtlelab.node.state.MemberTable.MemberInfo;
import turtlelab.node.state.auth.AuthInfo;
import turtlelab.node.state.mvcc.Operation;
import turtlelab.node.tls.PortTls;

/** Tests lease requests that are forwarded to the leader. */
class HttpLeaseForwarderTest {
    private final FakeReplica replica = new FakeReplica();
    private final Lessor lessor = StandaloneLessor.of(replica);
    private final HttpLeaseForwarder calls = new HttpLeaseForwarder(PortTls.NONE, TestTimeouts.ofSeconds(30));
    private final Javalin server = Javalin.create(config -> {
        config.startup.showJavalinBanner = false;
        new PeerRoutes(replica, new FakeMembers(replica), lessor, TimeSource.SYSTEM, ServerInfo.DEFAULT).addTo(config);
    });

    @BeforeEach
    void open() {
        server.start("127.0.0.1", 0);
    }

    @AfterEach
    void close() {
        server.stop();
        lessor.close();
    }

    @Test
    void manyLeasesAreKeptAliveInOneCall() {
        lessor.grant(7, 60, AuthInfo.ANONYMOUS).join();
        lessor.grant(-7, 90, AuthInfo.ANONYMOUS).join();
        assertThat(calls.keepAlive(leader(), List.of(7L, 99L, -7L)).join())
                .contains(List.of(running(60, 60), new LeaseResult.NotFound(), running(90, 90)));
    }

    @Test
    void theRemainingTtlIsReturnedWithTheKeys() {
        lessor.grant(7, 60, AuthInfo.ANONYMOUS).join();
        var keys = List.of(Bytes.wrap(new byte[] {0, -1, 10}), Bytes.utf8("k"));
        for (var key : keys) {
            var put = new Operation.Put(key, Bytes.EMPTY, 7, false, false, false);
            replica.execute(new Command.Write(put)).join();
        }
        assertThat(timeToLive(new TimeToLiveRequest(7, true)))
                .isInstanceOfSatisfying(LeaseResult.Alive.class, answer -> {
                    assertThat(answer.keys()).isEqualTo(keys);
                    assertThat(answer.ttlSeconds()).isBetween(50L, 60L);
                    assertThat(answer.grantedSeconds()).isEqualTo(60);
                });
        assertThat(timeToLive(new TimeToLiveRequest(7, false)))
                .isInstanceOfSatisfying(
                        LeaseResult.Alive.class,
                        answer -> assertThat(answer.keys()).isEmpty());
        assertThat(timeToLive(new TimeToLiveRequest(8, true))).isEqualTo(new LeaseResult.NotFound());
    }

    @Test
    void aFollowerGivesNoResult() {
        lessor.grant(7, 60, AuthInfo.ANONYMOUS).join();
        lessor.roleChanged(new RoleChange(RaftRole.FOLLOWER, 3, MemberId.NONE));
        assertThat(calls.keepAlive(leader(), List.of(7L)).join()).isEmpty();
        assertThat(calls.timeToLive(leader(), new TimeToLiveRequest(7, true)).join())
                .isEmpty();
    }

    @Test
    void anUnreachableMemberGivesNoResult() throws Exception {
        try (var port = new RefusingPort()) {
            assertThat(calls.keepAlive(member(port.url()), List.of(7L)).join()).isEmpty();
        }
    }

    @Test
    void parsingNeverThrows() {
        var random = new Random(5);
        var words = new String[] {"gone", "\n", " ", "7", "-1", "ff", "keys", "!", "AA==", "é"};
        var understood = 0;
        for (int i = 0; i < 20_000; i++) {
            var text = new StringBuilder();
            for (int word = random.nextInt(6); word >= 0; word--) {
                text.append(words[random.nextInt(words.length)]);
            }
            understood += LeaseTextCodec.readIds(text.toString()).isPresent() ? 1 : 0;
            understood += LeaseTextCodec.readRequest(text.toString()).isPresent() ? 1 : 0;
            understood += LeaseTextCodec.readResults(text.toString()).isPresent() ? 1 : 0;
            understood += LeaseTextCodec.readResult(text.toString()).isPresent() ? 1 : 0;
        }
        assertThat(understood).isBetween(100, 70_000);
    }

    private LeaseResult timeToLive(TimeToLiveRequest request) {
        return calls.timeToLive(leader(), request).join().orElseThrow().getFirst();
    }

    private MemberInfo leader() {
        return member("http://127.0.0.1:" + server.port());
    }

    private static MemberInfo member(String url) {
        return new MemberInfo(FakeReplica.SELF, "n1", List.of(url), List.of(), false);
    }

    private static LeaseResult running(long left, long granted) {
        return new LeaseResult.Alive(left, granted, List.of());
    }
}
