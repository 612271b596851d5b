package turtlelab.checker.workload;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import turtlelab.checker.client.CheckClient;
import turtlelab.checker.client.WatchSpec;
import turtlelab.checker.history.OpReply;
import turtlelab.checker.history.OpRequest;
import turtlelab.common.base.Clock;

/** Tests of the requests that the workloads send to a member that accepts everything. */
class OperationGeneratorTest {

    private static final class NoWait implements Clock {
        @Override
        public long nanos() {
            return 0;
        }

        @Override
        public void pause(Duration length) {}
    }

    private static final class AcceptingMember implements CheckClient {
        final List<OpRequest> requests = Collections.synchronizedList(new ArrayList<>());

        @Override
        public OpReply send(OpRequest request) {
            requests.add(request);
            return OpReply.at(500, false, List.of());
        }

        @Override
        public String name() {
            return "a";
        }

        @Override
        public void keepAliveAll(List<Long> leases, Consumer<OpReply> replies) {
            leases.forEach(_ -> replies.accept(OpReply.ofLease(1)));
        }

        @Override
        public void watch(WatchSpec spec, WatchListener listener) {}

        @Override
        public Optional<String> version() {
            return Optional.empty();
        }

        @Override
        public OptionalLong leaderTerm() {
            return OptionalLong.empty();
        }

        @Override
        public Optional<KvHash> hash(long revision) {
            return Optional.empty();
        }

        @Override
        public void close() {}
    }

    private static List<OpRequest> requests(Workload workload, long seed) throws InterruptedException {
        var member = new AcceptingMember();
        var sink = new HistorySink(_ -> {}, new NoWait(), 1);
        var client = new RecordingClient(member, sink, new SplittableRandom(seed));
        var known = new KnownRevisions(100);
        known.noteDelivered(500);
        for (int i = 0; i < 100; i++) {
            client.nextRound();
            new OperationGenerator(client, client, known).runOnce(workload);
        }
        return member.requests;
    }

    @Test
    void aSeedRepeatsTheRequests() throws Exception {
        var sequential = EnumSet.complementOf(EnumSet.of(Workload.ALL, Workload.MANY_LEASES));
        for (var workload : sequential) {
            assertThat(requests(workload, 1)).as("%s", workload).isEqualTo(requests(workload, 1));
        }
        assertThat(requests(Workload.KEYS, 1)).isNotEqualTo(requests(Workload.KEYS, 2));
    }

    @Test
    void exactlyTheDestructiveWorkloadsSendDestructiveRequests() throws Exception {
        for (var workload : Workload.expand(List.of(Workload.ALL))) {
            assertThat(requests(workload, 1).stream().anyMatch(OperationGeneratorTest::isDestructive))
                    .as("%s", workload)
                    .isEqualTo(workload.isDestructive());
        }
    }

    private static boolean isDestructive(OpRequest request) {
        return request.verb() == OpRequest.Type.COMPACT
                || request.verb() == OpRequest.Type.REWRITE
                || request.verb() == OpRequest.Type.DEFRAGMENT
                || (request.revision() > 0 && !request.writes().isEmpty());
    }

    @Test
    void onlyRevisionsThatAWatchHasRecordedAreCompacted() throws Exception {
        assertThat(requests(Workload.COMPACTION, 1))
                .isNotEmpty()
                .allMatch(it -> it.revision() > 100 && it.revision() <= 500);
    }
}
