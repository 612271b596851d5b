package turtlelab.labctl.cli.join;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import turtlelab.ctl.setting.AddGuard;
import turtlelab.join.base.Clock;
import turtlelab.join.cluster.Cluster;
import turtlelab.join.cluster.ClusterRefused;
import turtlelab.join.cluster.Pass;
import turtlelab.join.cluster.Picture;
import turtlelab.join.cluster.Probe;
import turtlelab.join.quorum.Verdict;
import turtlelab.join.tls.Tls;
import turtlelab.labctl.client.Answer;
import turtlelab.labctl.quorum.WhatIf;

/**
 * A quorum guard for {@code labctl ctl member add} that probes every member first. If the member list is unavailable it allows the request, since the cluster's own error explains more.
 */
public record LiveGuard(Supplier<Pass> passes) implements AddGuard {
    private static final Duration PROBE = Duration.ofSeconds(2);

    @Override
    public Answer beforeAdding(List<String> endpoints, boolean learner)
            throws InterruptedException {
        var pass = passes.get();
        var scheme = pass.tls().equals(Tls.NONE) ? "http://" : "https://";
        var urls = endpoints.stream().map(it -> it.contains("://") ? it : scheme + it).toList();
        try {
            var cluster = new Cluster(urls, PROBE, pass);
            var picture = Picture.of(cluster, new Probe(Clock.SYSTEM, PROBE, pass));
            return answer(new WhatIf(picture).adding(learner));
        } catch (ClusterRefused e) {
            return new Answer(
                    Optional.empty(),
                    Optional.of("warning: the quorum guard cannot inspect the cluster: " + e.getMessage()));
        } catch (IOException _) {
            return new Answer(Optional.empty(), Optional.empty());
        }
    }

    private static Answer answer(Verdict verdict) {
        return switch (verdict) {
            case Verdict.Allowed(var _, var warning) ->
                    new Answer(Optional.empty(), warning.map(it -> "warning: " + it));
            case Verdict.Refused(var sums, var cure) ->
                    new Answer(
                            Optional.of(
                                    "the quorum guard refuses. %s Instead: %s; or add %s"
                                            .formatted(sums, cure, FORCE)),
                            Optional.empty());
        };
    }
}
