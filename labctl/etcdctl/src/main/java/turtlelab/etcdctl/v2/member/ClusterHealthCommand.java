package turtlelab.etcdctl.v2.member;

import java.io.IOException;
import java.io.PrintStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import turtlelab.common.base.Clock;
import turtlelab.common.base.InParallel;
import turtlelab.common.base.LightJson;
import turtlelab.common.base.ShutdownHook;
import turtlelab.common.client.GatewayCluster;
import turtlelab.common.client.GatewayException;
import turtlelab.common.client.RemoteMember;
import turtlelab.common.quorum.Voters;
import turtlelab.etcdctl.client.V2MemberInfo;
import turtlelab.etcdctl.flag.CtlException;
import turtlelab.etcdctl.http.NoReplyException;
import turtlelab.etcdctl.http.V2HttpRequest;
import turtlelab.etcdctl.http.V2Reply;
import turtlelab.etcdctl.v2.client.V2ClusterClient;
import turtlelab.etcdctl.v2.client.V2Invocation;
import turtlelab.etcdctl.v2.client.V2UnavailableException;

/** {@code cluster-health}: probes all members in parallel and prints the cluster's health. */
public final class ClusterHealthCommand {

    /** Exit code when a member, or the cluster, is not healthy. */
    private static final int NOT_HEALTHY = 5;

    private static final int NO_LIST = 4;
    private static final Duration PAUSE = Duration.ofSeconds(10);
    private static final Duration LIST_TIMEOUT = Duration.ofSeconds(2);

    private final V2ClusterClient cluster;
    private final GatewayCluster gateway;
    private final PrintStream out;
    private final Clock time;
    private final UnaryOperator<String> route;
    private final boolean isForever;
    private final boolean isVerbose;

    public ClusterHealthCommand(V2Invocation v2Invocation) {
        this.cluster = v2Invocation.endpointsOnly();
        this.gateway = v2Invocation.gateway(cluster.endpoints(), LIST_TIMEOUT);
        this.out = v2Invocation.streams().out();
        this.time = v2Invocation.time();
        this.route = v2Invocation.route();
        this.isForever = v2Invocation.flags().isOn("forever");
        this.isVerbose = v2Invocation.flags().isOn("verbose");
    }

    /** A member's health and its output lines. */
    private record MemberHealth(V2MemberInfo member, boolean isHealthy, List<String> lines) {}

    /** Checks once; with {@code --forever}, checks the initial members every 10 seconds. */
    public void run() throws InterruptedException {
        var members = members();
        if (!isForever) {
            if (!isHealthy(members)) throw new CtlException(NOT_HEALTHY, "");
            return;
        }
        try (var _ = ShutdownHook.exitingWithZero()) {
            while (!out.checkError()) {
                isHealthy(members);
                out.print("\nnext check after 10 second...\n\n");
                time.pause(PAUSE);
            }
        }
    }

    private List<V2MemberInfo> members() {
        try {
            return cluster.members();
        } catch (V2UnavailableException e) {
            out.println("cluster may be unhealthy: failed to list members");
            throw new CtlException(NO_LIST, e.text());
        }
    }

    /** Prints the health of each member and of the cluster. */
    private boolean isHealthy(List<V2MemberInfo> members) throws InterruptedException {
        var results = InParallel.map(members, this::probe);
        results.stream().flatMap(it -> it.lines().stream()).forEach(out::println);
        boolean isAll = results.stream().allMatch(MemberHealth::isHealthy);
        if (isAll && !isVerbose) {
            out.println("cluster is healthy");
            return true;
        }
        var learners = learners();
        var voters = results.stream()
                .filter(it -> !learners.contains(it.member().id()))
                .toList();
        long healthy = voters.stream().filter(MemberHealth::isHealthy).count();
        long spare = healthy - Voters.quorum(voters.size());
        if (isVerbose) {
            out.println(quorumSummary(healthy, voters.size(), spare));
        }
        var word = isAll ? "healthy" : spare < 0 ? "unhealthy" : "degraded";
        out.println("cluster is " + word);
        return isAll;
    }

    private static String quorumSummary(long healthy, int voters, long spare) {
        var failures = spare == 1 ? "1 more failure" : spare + " more failures";
        var may = spare < 0 ? "no quorum" : "tolerates " + failures;
        return "%d of %d voters healthy, %s".formatted(healthy, voters, may);
    }

    /** Returns the learners' IDs, if available. */
    private Set<String> learners() {
        try {
            return gateway.members().stream()
                    .filter(RemoteMember::learner)
                    .map(RemoteMember::hex)
                    .collect(Collectors.toSet());
        } catch (IOException | GatewayException _) { // then we take every member for a voter
            return Set.of();
        }
    }

    private MemberHealth probe(V2MemberInfo member) {
        var start = "member " + member.id() + " is ";
        if (member.clientUrls().isEmpty()) {
            var line = start + "unreachable: no available published client urls";
            return new MemberHealth(member, false, List.of(line));
        }
        var lines = new ArrayList<String>();
        for (var url : member.clientUrls()) {
            try {
                boolean isHealthy = isHealthy(url);
                var word = isHealthy ? "healthy" : "unhealthy";
                lines.add("%s%s: got %s result from %s".formatted(start, word, word, url));
                return new MemberHealth(member, isHealthy, lines);
            } catch (NoReplyException e) {
                lines.add("failed to check the health of member %s on %s: Get \"%s/health\": %s"
                        .formatted(member.id(), url, url, e.text()));
            }
        }
        var urls = String.join(" ", member.clientUrls());
        lines.add(start + "unreachable: [" + urls + "] are all unreachable");
        return new MemberHealth(member, false, lines);
    }

    private boolean isHealthy(String url) throws NoReplyException {
        var reply = cluster.sendTo(route.apply(url), V2HttpRequest.get("/health"));
        var health =
                LightJson.parse(reply.body()).orElseThrow(() -> garbled(reply)).at("health");
        return health.isTrue() || health.text().equals("true");
    }

    private static NoReplyException garbled(V2Reply reply) {
        var body = reply.body().strip();
        return new NoReplyException("answered %d: %s".formatted(reply.status(), body), true);
    }
}
