package turtlelab.node.stress.search;

import static org.assertj.core.api.Assertions.assertThat;
import static turtlelab.common.fixture.Eventually.eventually;

import com.google.protobuf.ByteString;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import turtlelab.api.PutRequest;
import turtlelab.common.base.TestTimeouts;

/**
 * A well-behaved client of both APIs, which must be served and keep its watches whatever the others do. It may be
 * refused at the limits on data and connections. An overload may delay it, but not for as long as others stall.
 */
final class Bystander {
    private static final String KEY = "/bystander";
    private static final ByteString V3_KEY = ByteString.copyFromUtf8(KEY);
    private static final int LARGE_BYTES = 20_000;

    /** This is well below the minute after which a node gives up on stalled clients. */
    private static final Duration TIMEOUT = TestTimeouts.ofSeconds(30);

    private final V3Client v3;
    private final V2Client v2;
    private final CheckedWatches watches;
    private final List<String> v2Events;
    private long revision;
    private int round;

    Bystander(V3Client v3, V2Client v2, boolean allowsFragments) throws Exception {
        this.v3 = v3;
        this.v2 = v2;
        this.watches = new CheckedWatches(v3, V3_KEY, allowsFragments);
        this.v2Events = v2.watch(KEY);
    }

    void assertServed() throws Exception {
        v3.awaitRevision();
        watches.awaitAllEvents();
        if (write("large put", this::put)) {
            watches.awaitQuietEvent(revision);
        }
        write("large v2 set", () -> set(KEY + "-large", "v".repeat(LARGE_BYTES)));
        var value = "round-" + ++round + "-";
        if (write("v2 set", () -> set(KEY, value))) {
            v3.node().await("the bystander has its v2 event", v2Events::getLast, it -> it.contains(value));
        }
    }

    /** Returns false if a global limit is reached. */
    private boolean write(String what, Callable<String> request) {
        var error = eventually(
                "the bystander's " + what + " is served",
                TIMEOUT,
                request,
                it -> !it.matches(".*(too many requests|timed out)"));
        assertThat(error)
                .as("the bystander's " + what)
                .matches("|.*(database space exceeded|no memory for more v2 keys|too many connections).*");
        return error.isEmpty();
    }

    private String put() {
        var put = PutRequest.newBuilder().setKey(V3_KEY).setValue(ByteString.copyFrom(new byte[LARGE_BYTES]));
        try {
            revision = v3.kv().put(put.build()).getHeader().getRevision();
            return "";
        } catch (StatusRuntimeException e) {
            return e.toString();
        }
    }

    /** A refused body ends its connection, so even this client may need a new one. */
    private String set(String path, String value) throws IOException, InterruptedException {
        try {
            return v2.set(path, value);
        } catch (IOException e) {
            v3.node().assertAlive();
            if (v3.node().hasRefusedConnections()) {
                return "too many connections";
            }
            throw e;
        }
    }
}
