package turtlelab.etcdctl.v3.watch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static turtlelab.etcdctl.v3.watch.FakeWatchServer.compacted;
import static turtlelab.etcdctl.v3.watch.FakeWatchServer.created;
import static turtlelab.etcdctl.v3.watch.FakeWatchServer.put;

import com.google.protobuf.ByteString;
import io.grpc.Status;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import turtlelab.common.base.RecordingClock;
import turtlelab.common.base.TestTimeouts;
import turtlelab.common.client.ClientCredentials;
import turtlelab.etcdctl.client.EndpointResolver;
import turtlelab.etcdctl.client.GrpcCallException;
import turtlelab.etcdctl.client.GrpcCluster;
import turtlelab.etcdctl.client.GrpcClusterFactory;
import turtlelab.etcdctl.client.GrpcTimeouts;
import turtlelab.etcdctl.v3.CtlKeyRange;

/** What a watch does when the member that served it is lost, or has lost its leader. */
class ResumingWatchTest {

    private static final Status LOST = Status.UNAVAILABLE.withDescription("gone");
    private static final Status NO_LEADER = Status.UNAVAILABLE.withDescription("etcdserver: no leader");
    private static final String COMPACTED = "ended: etcdserver: mvcc: required revision has been compacted";

    private final FakeWatchServer one = new FakeWatchServer();
    private final FakeWatchServer two = new FakeWatchServer();
    private final List<String> told = new ArrayList<>();

    @AfterEach
    void closeMembers() throws InterruptedException {
        one.close();
        two.close();
    }

    private void follow(long start, String... endpoints) throws Exception {
        follow(start, EndpointResolver.fixed(List.of(endpoints)));
    }

    private void follow(long start, EndpointResolver resolver) throws Exception {
        var key = CtlKeyRange.of(ByteString.copyFromUtf8("k"));
        var watchOptions = new WatchOptions(key, start, false, false);
        var clusterFactory = clusters(resolver);
        new ResumingWatch(clusterFactory, new RecordingClock(), watchOptions, (answer, why) -> {
                    answer.getEventsList()
                            .forEach(it -> told.add(it.getKv().getValue().toStringUtf8()));
                    if (!why.isEmpty()) told.add("ended: " + why);
                })
                .run();
    }

    private static GrpcClusterFactory clusters(EndpointResolver resolver) {
        return new GrpcClusterFactory() {
            @Override
            public GrpcCluster withTimeout() {
                return withoutTimeout();
            }

            @Override
            public GrpcCluster withoutTimeout() {
                return new GrpcCluster(
                        resolver,
                        GrpcTimeouts.of(TestTimeouts.ofSeconds(30), Duration.ofMinutes(1)),
                        ClientCredentials.NONE);
            }
        };
    }

    @Test
    void anotherMemberResumesAfterTheLastRevision() throws Exception {
        one.stub(LOST, created(9), put(4), put(6));
        two.stub(LOST, created(9), put(7), compacted(8));
        follow(3, one.endpoint(), two.endpoint());
        assertThat(told).containsExactly("v4", "v6", "v7", COMPACTED);
        assertThat(two.starts()).containsExactly(7L);
    }

    @Test
    void aWatchOfWhatComesMissesNothingWhenItIsLostBeforeTheFirstChange() throws Exception {
        one.stub(LOST, created(9));
        two.stub(LOST, created(12), put(10), compacted(8));
        follow(0, one.endpoint(), two.endpoint());
        assertThat(two.starts()).containsExactly(10L);
        assertThat(told).containsExactly("v10", COMPACTED);
    }

    /** All members that DNS once listed are gone, and it lists others now. */
    @Test
    @Timeout(60) // a watch that does not re-resolve would retry forever
    void aClusterThatHasMovedIsFollowedToWhereItIsNow() throws Exception {
        one.stub(LOST, created(9), put(4), put(6));
        two.stub(LOST, created(9), put(7), compacted(8));
        var one = List.of(this.one.endpoint());
        follow(3, new EndpointResolver(one, () -> List.of(two.endpoint())));
        assertThat(told).containsExactly("v4", "v6", "v7", COMPACTED);
        assertThat(two.starts()).containsExactly(7L);
    }

    @Test
    void anElectionIsWaitedFor() throws Exception {
        one.stub(NO_LEADER, created(9), put(4));
        one.stub(NO_LEADER);
        one.stub(NO_LEADER);
        one.stub(LOST, created(9), put(5), compacted(8));
        follow(4, one.endpoint());
        assertThat(told).containsExactly("v4", "v5", COMPACTED);
    }

    @Test
    void aClusterThatStaysWithoutALeaderEndsTheWatch() throws Exception {
        one.stub(NO_LEADER);
        follow(4, one.endpoint());
        assertThat(told).containsExactly("ended: etcdserver: no leader");
        assertThat(one.starts()).hasSizeGreaterThan(10);
    }

    @Test
    void aRefusalEndsTheWatch() throws Exception {
        one.stub(Status.PERMISSION_DENIED.withDescription("etcdserver: permission denied"));
        follow(4, one.endpoint());
        assertThat(told).containsExactly("ended: etcdserver: permission denied");
    }

    @Test
    void noReachableEndpointIsAFailure() {
        assertThatThrownBy(() -> follow(4, "127.0.0.1:1")).isInstanceOf(GrpcCallException.class);
    }
}
