package turtlelab.node.grpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import com.google.protobuf.ByteString;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import turtlelab.api.PutRequest;
import turtlelab.api.PutResponse;
import turtlelab.api.RangeRequest;
import turtlelab.api.RangeResponse;
import turtlelab.common.labclock.RaftStatusReport.ClientCall;
import turtlelab.node.base.TimeSource;

class ClientCallLogTest {
    private static final ByteString KEY = ByteString.copyFromUtf8("color");
    private static final PutRequest PUT = PutRequest.newBuilder()
            .setKey(KEY)
            .setValue(ByteString.copyFromUtf8("g".repeat(99)))
            .build();

    private final ClientCallLog log = new ClientCallLog(new PausedTime(), () -> {});

    private record PausedTime() implements TimeSource {
        @Override
        public long nanos() {
            return 0;
        }

        @Override
        public Instant now() {
            return Instant.EPOCH;
        }

        @Override
        public boolean isSlowed() {
            return true;
        }
    }

    @Test
    void nothingIsRecordedAtNormalSpeed() {
        var normal = new ClientCallLog(TimeSource.SYSTEM, () -> {});
        normal.begin(PUT).accept(RpcResult.ok(PutResponse.getDefaultInstance()));
        assertThat(normal.latest()).isEmpty();
    }

    @Test
    void aClientThatHasGivenUpIsNotShownAnAcknowledgement() {
        var result = log.begin(PUT);
        result.accept(RpcResult.<PutResponse>failed(EtcdError.DEADLINE_EXCEEDED));
        result.accept(RpcResult.ok(PutResponse.getDefaultInstance()));
        assertThat(log.latest())
                .extracting(ClientCall::response, ClientCall::failed)
                .containsExactly(tuple("the client gave up", true));
    }

    @Test
    void aWaitingWriteOutlastsManyReads() {
        var write = log.begin(PUT);
        for (int i = 0; i < 100; i++) {
            log.begin(RangeRequest.newBuilder().setKey(KEY).build())
                    .accept(RpcResult.ok(RangeResponse.getDefaultInstance()));
        }
        write.accept(RpcResult.ok(PutResponse.getDefaultInstance()));
        assertThat(log.latest())
                .hasSize(8)
                .extracting(ClientCall::request, ClientCall::response)
                .startsWith(tuple("put color " + "g".repeat(24) + "…", "OK"), tuple("get color", "no such key"));
    }
}
