package turtlelab.node.differential;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests that a script detects a response that differs. */
class ScriptPlayTest {
    private static final String TEXT = """
            # What is asked first.
            get a
            ----
            a
            1

            get b
            ----
            theirs
            ---- turtled: a reason
            ours

            crash
            ----
            (the process ends)
            ---- turtled: a crash is no answer
            refused
            """;

    private final OracleScript script = OracleScript.parse(TEXT);

    /** A fake that returns canned responses and records the requests. */
    private record FakeResponder(List<String> responses, List<String> requests) implements OracleScript.Responder {
        static FakeResponder returning(String... responses) {
            return new FakeResponder(new ArrayList<>(List.of(responses)), new ArrayList<>());
        }

        @Override
        public String response(List<String> request) {
            requests.add(String.join("\n", request));
            return responses.removeFirst();
        }
    }

    private List<String> mismatches(FakeResponder responder, boolean isEtcd) throws Exception {
        return script.mismatches(script.play(responder, isEtcd), isEtcd);
    }

    @Test
    void expectedResponsesGiveNoMismatch() throws Exception {
        assertThat(mismatches(FakeResponder.returning("a\n1", "ours", "refused"), false))
                .isEmpty();
        assertThat(mismatches(FakeResponder.returning("a\n1", "theirs"), true)).isEmpty();
    }

    @Test
    void aDifferentResponseIsReportedWithTheExpectedOne() throws Exception {
        assertThat(mismatches(FakeResponder.returning("a\n2", "ours", "refused"), false))
                .containsExactly("get a\n----\na\n1\nbut was\nget a\n----\na\n2\n");
    }

    @Test
    void theResponseOfTheOtherEngineIsAMismatch() throws Exception {
        assertThat(mismatches(FakeResponder.returning("a\n1", "theirs", "refused"), false))
                .hasSize(1);
        assertThat(mismatches(FakeResponder.returning("a\n1", "ours"), true)).hasSize(1);
    }

    @Test
    void onlyRequestsThatCrashEtcdAreSkipped() throws Exception {
        var node = FakeResponder.returning("", "", "");
        assertThat(mismatches(node, false)).hasSize(3);
        assertThat(node.requests()).containsExactly("get a", "get b", "crash");
        var etcd = FakeResponder.returning("", "");
        assertThat(mismatches(etcd, true)).hasSize(2);
        assertThat(etcd.requests()).containsExactly("get a", "get b");
    }

    @Test
    void recordingReplacesOnlyEtcdsResponse() throws Exception {
        var recorded = OracleScript.recorded(TEXT, script.play(FakeResponder.returning("a\n2", "theirs"), true));
        assertThat(recorded).isEqualTo(TEXT.replace("a\n1\n", "a\n2\n"));
    }

    @Test
    void theMaskHidesOnlyValuesThatVary() {
        var header = "header { cluster_id: 14841639068965178418 member_id: 10276657743932975437 revision: 3 raft_term:"
                + " 2 } count: 1";
        assertThat(ResponseMask.apply(header)).isEqualTo("header { <ids> revision: 3 <term> } count: 1");
        assertThat(ResponseMask.apply(header.replace("178418", "178419"))).contains("14841639068965178419");
        assertThat(ResponseMask.apply("TTL: 60 keys: 1")).isEqualTo("TTL: 60 keys: 1");
        assertThat(ResponseMask.apply("a\n\nb")).isEqualTo("a\n¶\nb");
    }
}
