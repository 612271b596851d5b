package turtlelab.labctl.fault.outage;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import turtlelab.common.base.Deadline;
import turtlelab.common.client.AllKeysWatch;
import turtlelab.common.client.GatewayCluster;
import turtlelab.common.client.GatewayException;
import turtlelab.labctl.fault.model.FaultKind;
import turtlelab.labctl.fault.traffic.ClientState;

/**
 * The outage in which a client is cut off until a key that it watches has changed, and perhaps that change is
 * compacted. The fault daemon resets the client's connections when the cut ends.
 */
final class WatchOutage extends ClientOutage {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(200);

    /** Empty under TLS, where a change of any key counts. */
    private final List<ClientState.Watch> watches;

    WatchOutage(OutageContext context, List<ClientState.Watch> watches) {
        super(context);
        this.watches = watches;
    }

    @Override
    public void complete() throws InterruptedException {
        var cluster = context.cluster();
        long cutAt = cluster.revision();
        context.changeKeys();
        boolean compacts = context.spec().kind() == FaultKind.COMPACT_WATCHES;
        if (!watches.isEmpty() && watches.stream().allMatch(ClientState.Watch::onV2)) {
            awaitV2Change();
        } else {
            awaitChange(cutAt, compacts);
        }
        if (compacts) {
            long revision = cluster.revision();
            cluster.update(it -> compact(it, revision));
        }
        cluster.awaitApplied();
    }

    /** A compaction keeps its own revision, so it needs one more after the change that it is to drop. */
    private void awaitChange(long cutAt, boolean needsLaterRevision) throws InterruptedException {
        var deadline = Deadline.in(context.options().timeout(), context.lab().time());
        long missed = context.cluster().call(it -> findWatchedChange(it, cutAt, deadline));
        if (missed == 0) {
            throw context.notMet(
                    describeNoChange(),
                    "let labctl change such keys, with `--change-keys PREFIX`"
                            + " or `Given the keys under \"PREFIX\" change during every outage`");
        }
        while (needsLaterRevision && context.cluster().revision() == missed) {
            if (deadline.isOver()) {
                throw context.notMet(
                        "it has missed only the latest revision, which a compaction keeps", "change more keys");
            }
            context.lab().time().pause(POLL_INTERVAL);
        }
    }

    /** Returns the revision of the first such change, or 0 if none comes in time. */
    private long findWatchedChange(GatewayCluster node, long after, Deadline deadline)
            throws IOException, GatewayException {
        var timeout = context.options().timeout();
        var patient = new GatewayCluster(node.config().withTimeout(timeout));
        try (var changes = new AllKeysWatch(patient, after + 1, timeout)) {
            while (!deadline.isOver()) {
                for (var change : changes.next()) {
                    if (watches.isEmpty()
                            || watches.stream().anyMatch(it -> it.keys().contains(change.key()))) {
                        return change.revision();
                    }
                }
            }
            return 0;
        } catch (SocketTimeoutException _) {
            return 0;
        }
    }

    private void awaitV2Change() throws InterruptedException {
        var before = readV2Keys();
        var deadline = Deadline.in(context.options().timeout(), context.lab().time());
        if (!deadline.await(POLL_INTERVAL, () -> !readV2Keys().equals(before))) {
            throw context.notMet(describeNoChange(), "run a program that writes such v2 keys meanwhile");
        }
    }

    private List<Optional<JsonNode>> readV2Keys() {
        return watches.stream()
                .map(it -> URLEncoder.encode(it.keys().key(), StandardCharsets.ISO_8859_1)
                        .replace("%2F", "/")
                        .replace("+", "%20"))
                .map(it -> context.cluster()
                        .current()
                        .v2(it + "?recursive=true&sorted=true")
                        .toOptional())
                .toList();
    }

    private String describeNoChange() {
        var ranges = watches.stream()
                .map(it -> it.keys().describe())
                .distinct()
                .limit(5)
                .collect(Collectors.joining(", "));
        return "no key%s has changed within %d s"
                .formatted(
                        ranges.isEmpty() ? "" : " that it watches (" + ranges + ")",
                        context.options().timeout().toSeconds());
    }

    private static void compact(GatewayCluster node, long revision) throws IOException, GatewayException {
        try {
            node.keys().compact(revision);
        } catch (GatewayException e) {
            if (!e.isCompacted()) {
                throw e;
            }
        }
    }
}
