package turtlelab.classroom.view.source;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import turtlelab.classroom.event.LabEvent;

class FailedRpcTrackerTest {
    private final FailedRpcTracker calls = new FailedRpcTracker("t1");

    private List<String> since(String... lines) {
        return calls.since(String.join("\n", lines)).stream()
                .map(LabEvent.Moment::text)
                .toList();
    }

    private static String count(String method, String code, String number) {
        return "grpc_server_handled_total{grpc_code=\"%s\",grpc_method=\"%s\",grpc_type=\"%s\"} %s"
                .formatted(code, method, method.equals("Watch") ? "bidi_stream" : "unary", number);
    }

    @Test
    void onlyErrorsSinceTheLastScrapeAreReported() {
        assertThat(since(count("Put", "Unavailable", "1e+06"))).isEmpty();

        assertThat(since(
                        count("Put", "Unavailable", "1.000003e+06"),
                        count("Put", "OK", "9"),
                        count("Watch", "Canceled", "2"),
                        count("Range", "OutOfRange", "1")))
                .containsExactly(
                        "t1 fails a Put request: no leader, or a timeout (3 times)",
                        "t1 fails a Range request: no such revision");
    }

    @Test
    void aCounterResetIsNotAnError() {
        var _ = since(count("Put", "Unavailable", "5"));

        assertThat(since(count("Put", "Unavailable", "0"))).isEmpty();
    }
}
