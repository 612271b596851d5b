package turtlelab.ctl.v2.member;

import java.io.PrintStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import turtlelab.ctl.client.Member;
import turtlelab.ctl.flag.CtlFailure;
import turtlelab.ctl.process.CtrlCEndsWell;
import turtlelab.ctl.v2.call.Call;
import turtlelab.ctl.v2.call.Cluster;
import turtlelab.ctl.v2.call.NoCluster;
import turtlelab.ctl.wire.Json;
import turtlelab.ctl.wire.NoReply;
import turtlelab.ctl.wire.Reply;
import turtlelab.ctl.wire.Request;
import turtlelab.join.base.Clock;
import turtlelab.join.base.InParallel;
import turtlelab.join.quorum.Voters;

/**
 * {@code cluster-health}: probes all members in parallel and prints the cluster's health.
 */
public final class ClusterHealth {

    /** Exit code when a member, or the cluster, is not healthy. */
    private static final int NOT_HEALTHY = 5;

    private static final int NO_LIST = 4;
    private static final Duration PAUSE = Duration.ofSeconds(10);

    private final Cluster cluster;
    private final PrintStream out;
    private final Clock time;
    private final UnaryOperator<String> route;
    private final boolean isForever;
    private final boolean isVerbose;

    public ClusterHealth(Call call) {
        this.cluster = call.endpointsOnly();
        this.out = call.streams().out();
        this.time = call.time();
        this.route = call.route();
        this.isForever = call.flags().isOn("forever");
        this.isVerbose = call.flags().isOn("verbose");
    }

    /**
 * A member's health and its output lines.
 */
    private record Finding(Member member, boolean isHealthy, List<String> lines) {}

    /**
 * Checks once; with {@code --forever}, checks the initial members every 10 seconds.
 */
    public void look() throws InterruptedException {
        var members = members();
        if (!isForever) {
            if (!isHealthy(members)) throw new CtlFailure(NOT_HEALTHY, "");
            return;
        }
        try (var _ = new CtrlCEndsWell()) {
            while (!out.checkError()) {
                isHealthy(members);
                out.print("\nnext check after 10 second...\n\n");
                time.pause(PAUSE);
            }
        }
    }

    private List<Member> members() {
        try {
            return cluster.members();
        } catch (NoCluster e) {
            out.println("cluster may be unhealthy: failed to list members");
            throw new CtlFailure(NO_LIST, e.text());
        }
    }

    /**
 * Prints the health of each member and of the cluster.
 */
    private boolean isHealthy(List<Member> members) throws InterruptedException {
        var findings = InParallel.map(members, this::finding);
        findings.stream().flatMap(it -> it.lines().stream()).forEach(out::println);
        boolean isAll = findings.stream().allMatch(Finding::isHealthy);
        if (isAll && !isVerbose) {
            out.println("cluster is healthy");
            return true;
        }
        var learners = learners();
        var voters = findings.stream().filter(it -> !learners.contains(it.member().id())).toList();
        long healthy = voters.stream().filter(Finding::isHealthy).count();
        long spare = healthy - Voters.quorum(voters.size());
        if (isVerbose) {
            out.println(sums(healthy, voters.size(), spare));
        }
        var word = isAll ? "healthy" : spare < 0 ? "unhealthy" : "degraded";
        out.println("cluster is " + word);
        return isAll;
    }

    private static String sums(long healthy, int voters, long spare) {
        var failures = spare == 1 ? "1 more failure" : spare + " more failures";
        var may = spare < 0 ? "no quorum" : "tolerates " + failures;
        return "%d of %d voters healthy, %s".formatted(healthy, voters, may);
    }

    /**
 * Returns the learners' IDs, if available.
 */
    private Set<String> learners() {
        try {
            var path = "/v3/cluster/member/list";
            var reply = cluster.ask(Request.json(Request.Method.POST, path, "{}"));
            return Json.parse(reply.body()).stream()
                    .flatMap(it -> it.at("members").items().stream())
                    .filter(it -> it.at("isLearner").isTrue())
                    .map(it -> Long.toHexString(Long.parseUnsignedLong(it.at("ID").text())))
                    .collect(Collectors.toSet());
        } catch (NoCluster _) { // then we take every member for a voter
            return Set.of();
        }
    }

    private Finding finding(Member member) {
        var start = "member " + member.id() + " is ";
        if (member.clientUrls().isEmpty()) {
            var line = start + "unreachable: no available published client urls";
            return new Finding(member, false, List.of(line));
        }
        var lines = new ArrayList<String>();
        for (var url : member.clientUrls()) {
            try {
                boolean isHealthy = isHealthy(url);
                var word = isHealthy ? "healthy" : "unhealthy";
                lines.add("%s%s: got %s result from %s".formatted(start, word, word, url));
                return new Finding(member, isHealthy, lines);
            } catch (NoReply e) {
                lines.add(
                        "failed to check the health of member %s on %s: Get \"%s/health\": %s"
                                .formatted(member.id(), url, url, e.text()));
            }
        }
        var urls = String.join(" ", member.clientUrls());
        lines.add(start + "unreachable: [" + urls + "] are all unreachable");
        return new Finding(member, false, lines);
    }

    private boolean isHealthy(String url) throws NoReply {
        var reply = cluster.askOnly(route.apply(url), Request.get("/health"));
        var health = Json.parse(reply.body()).orElseThrow(() -> garbled(reply)).at("health");
        return health.isTrue() || health.text().equals("true");
    }

    private static NoReply garbled(Reply reply) {
        var body = reply.body().strip();
        return new NoReply("answered %d: %s".formatted(reply.status(), body), true);
    }
}
