package turtlelab.labctl.lab.status;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import turtlelab.common.base.Deadline;
import turtlelab.common.base.InParallel;
import turtlelab.common.client.NodeStatus;
import turtlelab.common.client.RemoteMember;
import turtlelab.drivers.api.MachineLostException;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.drivers.exec.LabException;
import turtlelab.labctl.client.HealthProblem;
import turtlelab.labctl.client.NodeClient;
import turtlelab.labctl.client.NodeResult;
import turtlelab.labctl.lab.EndpointOwner;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.preflight.PortCheck;

/** The one way to find out the state of a lab's cluster. It asks all nodes concurrently. */
public record ClusterProbe(LiveLab lab) {

    private static final Duration POLL_INTERVAL = Duration.ofMillis(200);
    private static final Duration SETTLE_TIMEOUT = Duration.ofSeconds(5);

    /** Probes all nodes; takes a few seconds at most in any state. */
    public LabStatus probe() throws InterruptedException {
        return probe(lab.spec().nodes());
    }

    /** Takes a snapshot of all nodes, in which a read has confirmed the health of these. */
    public LabStatus probe(List<NodeSpec> nodes) throws InterruptedException {
        return checkData(
                compare(InParallel.map(lab.spec().nodes(), it -> nodes.contains(it) ? probe(it) : tryAskStatus(it))));
    }

    /** Marks the nodes that serve reads from wrong data. It sends requests only if the snapshot suggests some. */
    public LabStatus checkData(LabStatus snapshot) throws InterruptedException {
        var status = snapshot;
        if (ConsistentIndexProbe.isCalledFor(status)) {
            status = new ConsistentIndexProbe(lab).check(status);
        }
        return HashComparison.isCalledFor(status) ? compareHashes(status).applyTo(status) : status;
    }

    /** Has each member hash its keys. It reads all of them for this, but sends no Raft message. */
    public HashComparison compareHashes(LabStatus status) throws InterruptedException {
        return new HashProbe(lab).fetch(status);
    }

    /** Probes one node, without regard to the others. */
    public NodeReport probe(NodeSpec node) {
        try {
            var report = askStatus(node);
            return switch (report.health()) {
                case STOPPED -> report.isDisplaced() ? report : explainStop(node);
                case HEALTHY -> confirmByRead(report);
                case UNHEALTHY -> report.symptom() == Symptom.FULL ? readDespiteAlarm(report) : report;
                case UNREACHABLE ->
                    lab.client(node)
                            .healthError()
                            .toOptional()
                            .flatMap(it -> it)
                            .filter(it -> it.kind() == HealthProblem.Kind.OWN_DATA_CORRUPT)
                            .map(report::with)
                            .orElse(report);
                default -> report;
            };
        } catch (MachineLostException e) {
            return NodeReport.ofLostMachine(node, e);
        }
    }

    /** Probes repeatedly for a few seconds, to allow for an election or a busy machine. */
    public LabStatus settle() throws InterruptedException {
        return settle(SETTLE_TIMEOUT);
    }

    /** Probes until a node reports that it leads and all running nodes have responded. */
    public LabStatus settle(Duration timeout) throws InterruptedException {
        return probeUntil(LabStatus::isSettled, timeout);
    }

    /** Also gives the followers a few seconds to find that leader, for a verdict on the whole cluster. */
    public LabStatus examine() throws InterruptedException {
        return probeUntil(LabStatus::isStable, SETTLE_TIMEOUT);
    }

    private LabStatus probeUntil(Predicate<LabStatus> isFinal, Duration timeout) throws InterruptedException {
        var deadline = Deadline.in(timeout, lab.time());
        var status = probe();
        while (!isFinal.test(status) && !deadline.isOver()) {
            lab.time().pause(POLL_INTERVAL);
            status = probe();
        }
        return status;
    }

    /**
     * Asks all nodes for their status only. Without the read that confirms a node's health, this
     * causes no Raft traffic, and does not wait for an isolated node.
     */
    public LabStatus probeRoles() throws InterruptedException {
        return compare(InParallel.map(lab.spec().nodes(), this::tryAskStatus));
    }

    /** Does the same, but allows for an election that decides which of separate clusters is the main one. */
    public LabStatus settleRoles() throws InterruptedException {
        var status = probeRoles();
        return status.mayChangeMainCluster() ? settle() : status;
    }

    /** Asks only for that read, which is cheapest for starting nodes. */
    public LabStatus probeHealth(List<NodeSpec> nodes) throws InterruptedException {
        return new LabStatus(InParallel.map(nodes, this::askHealth), Optional.empty());
    }

    /** Checks every node's process, since another one may respond on its address. */
    public LabStatus checkProcesses(LabStatus status) throws InterruptedException {
        return new LabStatus(InParallel.map(status.reports(), this::checkProcess), status.split());
    }

    /** The leader's member list, or else that of the node that has applied most: an isolated one may miss a change. */
    public Optional<LabMembership> fetchMembership(LabStatus status) {
        var sources = new ArrayList<>(status.reports());
        sources.removeIf(
                it -> it.process().isEmpty() || it.health() == NodeHealth.PAUSED || status.isOutside(it.node()));
        sources.sort(Comparator.comparing((NodeReport it) -> !status.leader().equals(Optional.of(it)))
                .thenComparingLong(
                        it -> -it.status().map(NodeStatus::appliedIndex).orElse(-1L)));
        for (var source : sources) {
            var list = LabMembership.fetch(lab, source.node());
            if (list.isEmpty() && source.status().isPresent()) { // the relay in front of its peer port may be down
                list = lab.client(source.node())
                        .members()
                        .toOptional()
                        .map(it -> new LabMembership(lab, source.node(), it));
            }
            if (list.isPresent()) {
                return list;
            }
        }
        return Optional.empty();
    }

    /** The number of clusters that the running nodes form, those without a client API included. */
    public int countClusters(LabStatus status) throws InterruptedException {
        var running =
                status.reports().stream().filter(it -> it.process().isPresent()).toList();
        var ids = InParallel.map(running, it -> LabMembership.fetchClusterId(lab, it.node()));
        int distinct = (int) ids.stream().flatMap(Optional::stream).distinct().count();
        return Math.max(distinct, status.split().map(it -> it.clusters().size()).orElse(0));
    }

    /** The error that ended a stopped node; empty if a signal did. */
    public Optional<ExitError> readExitError(NodeSpec node) {
        return new NodeLogProbe(lab, node).readExitError();
    }

    /** How many nodes at these client URLs are outside the main cluster, for a lab of another user. */
    public static int countOutsiders(List<String> urls, Duration timeout) throws InterruptedException {
        var nodes = InParallel.map(urls, url -> {
            var client = new NodeClient(url, timeout);
            Supplier<List<RemoteMember>> members =
                    () -> client.members().toOptional().orElse(List.of());
            return client.status().toOptional().map(it -> new ClusterSplit.Node(url, it, members));
        });
        return ClusterSplit.countOutsiders(
                nodes.stream().flatMap(Optional::stream).toList());
    }

    /**
     * Throws a {@link LabException} if another program answers at an endpoint on this host. It must precede every use
     * of the lab's endpoints that does not go through a snapshot.
     */
    public void requireOwnEndpoints() {
        for (var node : lab.spec().nodes()) {
            if (lab.hasLocalFiles(node) && EndpointOwner.of(lab, node) instanceof EndpointOwner.Foreign(var address)) {
                var port = new PortCheck(node.name(), address.getHostString(), address.getPort(), lab.time()).check("");
                throw LabException.refused(
                        "nothing was sent, since another program answers at an address of this lab:%n  %s%nfix: %s"
                                .formatted(port.what(), port.fix().isEmpty() ? "free it" : port.fix()));
            }
        }
    }

    private LabStatus compare(List<NodeReport> reports) throws InterruptedException {
        var split = ClusterSplit.find(
                reports,
                node -> LabMembership.fetch(lab, node)
                        .map(LabMembership::members)
                        .orElse(List.of()));
        var nodes = new LabStatus(reports, split);
        var list = fetchMembership(nodes);
        return list.isPresent() ? new MemberProbe(lab, list.get()).complete(nodes) : nodes;
    }

    private NodeReport tryAskStatus(NodeSpec node) {
        try {
            return askStatus(node);
        } catch (MachineLostException e) {
            return NodeReport.ofLostMachine(node, e);
        }
    }

    private NodeReport askStatus(NodeSpec node) {
        var owner = EndpointOwner.of(lab, node);
        if (owner instanceof EndpointOwner.Foreign) {
            return NodeReport.of(node, Symptom.DISPLACED);
        }
        var process = owner.process();
        if (process.isEmpty()) {
            return NodeReport.of(node, Symptom.STOPPED);
        }
        if (process.get().paused()) {
            return NodeReport.of(node, Symptom.PAUSED).withProcess(process);
        }
        var response = lab.client(node).status();
        if (response.toOptional().isEmpty() && lab.settings(node).refresh()) {
            response = lab.client(node).status();
        }
        return switch (response) {
            case NodeResult.Success<NodeStatus>(var status) ->
                NodeReport.of(node, status).withProcess(process);
            case NodeResult.Failure<NodeStatus>(var why) ->
                NodeReport.of(node, Symptom.NO_RESPONSE, why).withProcess(process);
        };
    }

    private NodeReport confirmByRead(NodeReport report) {
        return switch (lab.client(report.node()).healthError()) {
            case NodeResult.Success<Optional<HealthProblem>>(var problem) ->
                problem.map(report::with).orElse(report.withServedRead());
            case NodeResult.Failure<Optional<HealthProblem>>(var why) -> report.with(Symptom.READ_FAILED, why);
        };
    }

    /** The alarm blocks only writes, so a read still shows whether the node has a quorum. */
    private NodeReport readDespiteAlarm(NodeReport report) {
        var problem = lab.client(report.node()).healthErrorIgnoringSpace().toOptional();
        return problem.filter(Optional::isEmpty).isPresent() ? report.withServedRead() : report;
    }

    private NodeReport explainStop(NodeSpec node) {
        if (!lab.isProvisioned(node)) {
            return NodeReport.of(node, Symptom.UNPROVISIONED);
        }
        return readExitError(node)
                .map(it -> NodeReport.of(node, Symptom.EXITED, it.describe()))
                .orElse(NodeReport.of(node, Symptom.STOPPED));
    }

    /** A full node still serves reads and takes part in Raft, so it has started. */
    private NodeReport askHealth(NodeSpec node) {
        return switch (lab.client(node).healthErrorIgnoringSpace()) {
            case NodeResult.Success<Optional<HealthProblem>>(var problem) -> {
                var report = NodeReport.of(node, Symptom.NONE);
                yield problem.map(report::with).orElse(report);
            }
            case NodeResult.Failure<Optional<HealthProblem>>(var why) ->
                checkProcess(NodeReport.of(node, Symptom.NO_RESPONSE, why));
        };
    }

    private NodeReport checkProcess(NodeReport report) {
        try {
            var process = EndpointOwner.of(lab, report.node()).process();
            if (process.isEmpty()) {
                return NodeReport.of(report.node(), Symptom.STOPPED);
            }
            var checked = report.withProcess(process);
            return process.get().paused() ? checked.with(Symptom.PAUSED) : checked;
        } catch (MachineLostException e) {
            return NodeReport.ofLostMachine(report.node(), e);
        }
    }
}
