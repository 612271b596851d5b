package turtlelab.etcdctl.v2.client;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import turtlelab.etcdctl.http.V2Reply;

/** Thrown when no endpoint could serve a request; the message is etcdctl's. */
public final class V2UnavailableException extends Exception {

    private static final long serialVersionUID = 1;

    private final String detail;
    private final boolean isUnreachable;

    private V2UnavailableException(String summary, String detail, boolean isUnreachable) {
        super(summary);
        this.detail = detail;
        this.isUnreachable = isUnreachable;
    }

    /** Every endpoint failed, for these reasons. */
    static V2UnavailableException of(List<String> failures) {
        return new V2UnavailableException(
                "client: etcd cluster is unavailable or misconfigured; " + listed(failures, "; "),
                "\n" + listed(failures, "") + hint(failures),
                failures.stream().allMatch(it -> it.startsWith("dial ")));
    }

    /** The deadline of the whole command has passed. */
    static V2UnavailableException timedOut() {
        return new V2UnavailableException(
                "context deadline exceeded",
                "\nhint: no answer within --total-timeout; labctl status shows the nodes",
                true);
    }

    /** An endpoint returned an unexpected status. */
    static V2UnavailableException unexpected(V2Reply reply, String hint) {
        return new V2UnavailableException("unexpected status code " + reply.status(), hint, false);
    }

    /** Whether no connection could be made in time. */
    boolean isUnreachable() {
        return isUnreachable;
    }

    private static String hint(List<String> failures) {
        if (failures.stream().anyMatch(it -> it.endsWith(" has no leader"))) {
            return "hint: no leader: a majority of the members must run; labctl status shows them";
        }
        if (failures.stream().anyMatch(it -> it.endsWith(" exceeded header timeout"))) {
            return "hint: no answer in time: no leader, or a paused node; labctl status shows it";
        }
        return failures.stream().allMatch(it -> it.startsWith("dial "))
                ? "hint: no connection: is a node running there?"
                : "";
    }

    private static String listed(List<String> failures, String gap) {
        return IntStream.range(0, failures.size())
                .mapToObj(i -> "error #%d: %s\n".formatted(i, failures.get(i)))
                .collect(Collectors.joining(gap));
    }

    /** The message without details. */
    public String summary() {
        return String.valueOf(getMessage());
    }

    /** The full text for stderr. */
    public String text() {
        return "Error:  " + summary() + detail;
    }
}
