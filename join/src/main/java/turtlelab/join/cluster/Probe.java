package turtlelab.join.cluster;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import turtlelab.join.base.Clock;
import turtlelab.join.base.Reason;
import turtlelab.join.cluster.Health.State;
import turtlelab.join.tls.TlsTrouble;

/**
 * A probe that checks members concurrently, each with a timeout.
 */
public record Probe(Clock clock, Duration limit, Pass pass) {
    /**
 * Creates a probe without credentials.
 */
    public Probe(Clock clock, Duration limit) {
        this(clock, limit, Pass.NONE);
    }

    /**
 * Probes these members; the results are in the same order.
 */
    public List<Health> at(List<Member> members) throws InterruptedException {
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            var tasks = new ArrayList<Future<Health>>();
            for (var member : members) {
                tasks.add(threads.submit(() -> at(member)));
            }
            return tasks.stream().map(Probe::result).toList();
        }
    }

    private static Health result(Future<Health> task) {
        try {
            return task.get();
        } catch (java.util.concurrent.ExecutionException e) {
            throw new IllegalStateException(e.getCause());
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return new Health(State.UNKNOWN, "interrupted", Duration.ZERO);
        }
    }

    /**
 * Probes one member: alive if it knows a leader, dead only if nothing listens.
 */
    public Health at(Member member) {
        var begin = clock.nanos();
        var led = leader(member);
        if (led.isEmpty()) {
            return new Health(State.ALIVE, "answers and knows a leader", clock.since(begin));
        }
        var reasons = new ArrayList<String>();
        for (var url : member.peerUrls()) {
            try {
                new PeerPort(pass.route().apply(url), limit, pass.tls()).probe();
                return new Health(State.UNKNOWN, "listens for peers; " + led, clock.since(begin));
            } catch (IOException e) {
                reasons.add(url + ": " + TlsTrouble.in(e).orElse(Reason.of(e)));
            }
        }
        return new Health(
                tried(reasons) ? State.DEAD : State.UNKNOWN,
                String.join("; ", reasons),
                clock.since(begin));
    }

    /**
 * Name resolution, routing and TLS errors are inconclusive: the fault may be local.
 */
    private static boolean tried(List<String> reasons) {
        return !reasons.isEmpty()
                && reasons.stream()
                        .noneMatch(
                                reason ->
                                        reason.contains("no such host")
                                                || reason.contains(PlainText.NO_TLS)
                                                || reason.matches(".*(tls|x509): .*")
                                                || reason.contains("no route")
                                                || reason.contains("not an HTTP address"));
    }

    /**
 * The reason why it reports no leader; empty if it reports one.
 */
    private String leader(Member member) {
        if (member.clientUrls().isEmpty()) {
            return "has published no client URL";
        }
        try {
            var urls = member.clientUrls().stream().map(pass.route()).toList();
            var status = new Cluster(urls, limit, pass).status();
            return status.leader() == 0 ? "answers, knows no leader" : "";
        } catch (IOException e) {
            return "does not answer clients (" + Reason.of(e) + ")";
        } catch (ClusterRefused e) {
            return "answers: " + e.getMessage();
        }
    }
}
