package turtlelab.labctl.cli.membership;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import turtlelab.common.client.ClientConfig;
import turtlelab.common.client.GatewayCluster;
import turtlelab.common.client.GatewayException;
import turtlelab.common.client.MembershipStatus;
import turtlelab.common.quorum.QuorumGuard;
import turtlelab.common.quorum.QuorumVerdict;
import turtlelab.etcdctl.context.MemberAddGuard;

/**
 * A quorum guard for {@code labctl ctl member add} that probes every member first. If the member
 * list is unavailable it allows the request, since the cluster's own error explains more.
 */
public record QuorumAddGuard(Supplier<Optional<ClientConfig>> lab) implements MemberAddGuard {
    private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(2);

    @Override
    public Decision beforeAdding(List<String> endpoints, boolean learner) throws InterruptedException {
        var config = lab.get()
                .map(it -> it.at(endpoints).withTimeout(PROBE_TIMEOUT))
                .orElse(ClientConfig.of(endpoints, PROBE_TIMEOUT));
        try {
            var cluster = new GatewayCluster(config);
            var status = MembershipStatus.of(cluster);
            return toResult(QuorumGuard.add(status.voters(), status.learners(), learner));
        } catch (GatewayException e) {
            return new Decision(
                    Optional.empty(),
                    Optional.of("warning: the quorum guard cannot inspect the cluster: " + e.getMessage()));
        } catch (IOException _) {
            return new Decision(Optional.empty(), Optional.empty());
        }
    }

    private static Decision toResult(QuorumVerdict verdict) {
        return switch (verdict) {
            case QuorumVerdict.Allowed(var _, var warning) ->
                new Decision(Optional.empty(), warning.map(it -> "warning: " + it));
            case QuorumVerdict.Refused(var arithmetic, var fix) ->
                new Decision(
                        Optional.of("the quorum guard refuses. %s Instead: %s; or add %s"
                                .formatted(arithmetic, fix, FORCE)),
                        Optional.empty());
        };
    }
}
