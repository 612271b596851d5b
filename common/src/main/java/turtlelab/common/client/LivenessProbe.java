package turtlelab.common.client;

import java.io.IOException;
import java.net.ConnectException;
import java.net.MalformedURLException;
import java.net.NoRouteToHostException;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import turtlelab.common.base.Clock;
import turtlelab.common.base.IoErrors;
import turtlelab.common.client.ProbedHealth.State;
import turtlelab.common.tls.Tls;
import turtlelab.common.tls.TlsErrors;

/** A probe that checks members concurrently, each with a timeout. */
public record LivenessProbe(Clock clock, ClientConfig config) {

    /** Probes these members; the results are in the same order. */
    public List<ProbedHealth> check(List<RemoteMember> members) throws InterruptedException {
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            var tasks = new ArrayList<Future<ProbedHealth>>();
            for (var member : members) {
                tasks.add(threads.submit(() -> check(member)));
            }
            return tasks.stream().map(LivenessProbe::result).toList();
        }
    }

    private static ProbedHealth result(Future<ProbedHealth> task) {
        try {
            return task.get();
        } catch (java.util.concurrent.ExecutionException e) {
            throw new IllegalStateException(e.getCause());
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return new ProbedHealth(State.UNKNOWN, "interrupted", Duration.ZERO);
        }
    }

    /** Probes one member: alive if it knows a leader, dead only if nothing listens. */
    public ProbedHealth check(RemoteMember member) {
        var begin = clock.nanos();
        var problem = leaderProblem(member);
        if (problem.isEmpty()) {
            return new ProbedHealth(State.ALIVE, "answers and knows a leader", clock.since(begin));
        }
        boolean conclusive = !member.peerUrls().isEmpty();
        boolean hasCertificate = !config.credentials().peerTls().equals(Tls.NONE);
        var reasons = new ArrayList<String>();
        for (var url : member.peerUrls()) {
            try {
                config.peerPort(url).probe();
                return new ProbedHealth(State.UNKNOWN, "listens for peers; " + problem, clock.since(begin));
            } catch (IOException e) {
                conclusive &= isConclusive(url, e, hasCertificate);
                reasons.add(url + ": " + TlsErrors.describe(e).orElse(IoErrors.describe(e)));
            }
        }
        return new ProbedHealth(
                conclusive ? State.DEAD : State.UNKNOWN, String.join("; ", reasons), clock.since(begin));
    }

    /**
     * Whether this failure shows that nothing listens. "No route to host" does, because it is the error for a machine
     * of the same network that is off. Errors of name resolution and TLS, and an unreachable network, may have a local
     * cause.
     */
    static boolean isConclusive(String url, IOException failure, boolean hasCertificate) {
        boolean secure = Tls.isHttps(url);
        return switch (failure) {
            case ConnectException _, SocketTimeoutException _, NoRouteToHostException _ -> hasCertificate || !secure;
            case UnknownHostException _, MalformedURLException _ -> false;
            // The JDK has no exception type for an unreachable network.
            case SocketException e when String.valueOf(e.getMessage()).contains("is unreachable") -> false;
            // A forwarded port closes the connection if its target is down, but so does a server that rejects our
            // certificate.
            default -> !secure;
        };
    }

    /** The reason why it reports no leader; empty if it reports one. */
    private String leaderProblem(RemoteMember member) {
        if (member.clientUrls().isEmpty()) {
            return "has published no client URL";
        }
        try {
            var status = new GatewayCluster(config.at(member.clientUrls())).status();
            return status.leader() == 0 ? "answers, knows no leader" : "";
        } catch (IOException e) {
            return "does not answer clients (" + IoErrors.describe(e) + ")";
        } catch (GatewayException e) {
            return "answers: " + e.getMessage();
        }
    }
}
