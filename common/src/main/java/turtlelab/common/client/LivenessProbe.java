package turtlelab.common.client;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import turtlelab.common.base.Clock;
import turtlelab.common.base.IoErrors;
import turtlelab.common.client.ProbedHealth.State;
import turtlelab.common.tls.TlsErrors;

/** A probe that checks members concurrently, each with a timeout. */
public record LivenessProbe(Clock clock, Duration timeout, ClientCredentials credentials) {
    /** Creates a probe without credentials. */
    public LivenessProbe(Clock clock, Duration timeout) {
        this(clock, timeout, ClientCredentials.NONE);
    }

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
        var reasons = new ArrayList<String>();
        for (var url : member.peerUrls()) {
            try {
                new PeerPortClient(credentials.route().apply(url), timeout, credentials.tls())
                        .probe();
                return new ProbedHealth(
                        State.UNKNOWN, "listens for peers; " + problem, clock.since(begin));
            } catch (IOException e) {
                reasons.add(url + ": " + TlsErrors.describe(e).orElse(IoErrors.describe(e)));
            }
        }
        return new ProbedHealth(
                isConclusive(reasons) ? State.DEAD : State.UNKNOWN,
                String.join("; ", reasons),
                clock.since(begin));
    }

    /** Name resolution, routing and TLS errors are inconclusive: the fault may be local. */
    private static boolean isConclusive(List<String> reasons) {
        return !reasons.isEmpty()
                && reasons.stream()
                        .noneMatch(
                                reason ->
                                        reason.contains("no such host")
                                                || reason.contains(MemberHttp.NO_TLS)
                                                || reason.matches(".*(tls|x509): .*")
                                                || reason.contains("no route")
                                                || reason.contains("not an HTTP address"));
    }

    /** The reason why it reports no leader; empty if it reports one. */
    private String leaderProblem(RemoteMember member) {
        if (member.clientUrls().isEmpty()) {
            return "has published no client URL";
        }
        try {
            var urls = member.clientUrls().stream().map(credentials.route()).toList();
            var status = new GatewayCluster(urls, timeout, credentials).status();
            return status.leader() == 0 ? "answers, knows no leader" : "";
        } catch (IOException e) {
            return "does not answer clients (" + IoErrors.describe(e) + ")";
        } catch (GatewayException e) {
            return "answers: " + e.getMessage();
        }
    }
}
