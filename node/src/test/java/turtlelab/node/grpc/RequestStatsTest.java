package turtlelab.node.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import org.junit.jupiter.api.Test;
import turtlelab.api.AuthenticateRequest;
import turtlelab.api.PutRequest;

class RequestStatsTest {
    @Test
    void aPutIsLoggedAsEtcdLogsIt() {
        var put = PutRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8("a\"é"))
                .setValue(ByteString.copyFromUtf8("secret"))
                .setLease(18);

        assertThat(RequestStats.content(put.build())).isEqualTo("key:\"a\\\"\\303\\251\" value_size:6 lease:18 ");
    }

    @Test
    void aPasswordIsNotLogged() {
        assertThat(RequestStats.content(
                        AuthenticateRequest.newBuilder().setPassword("secret").build()))
                .isEmpty();
    }
}
