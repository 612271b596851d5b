package turtlelab.labctl.fault;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import turtlelab.common.base.Deadline;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.drivers.exec.LabException;
import turtlelab.labctl.fault.model.EffectiveFaults;
import turtlelab.labctl.fault.model.TargetResolver;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.status.ClusterProbe;
import turtlelab.labctl.lab.status.LabStatus;
import turtlelab.labctl.lab.status.MemberReport;
import turtlelab.labctl.render.ProgressReporter;

/**
 * The one resolver of the names and roles with which commands, steps and faults select the nodes of a running lab.
 * {@link TargetResolver} defines the roles, and this class finds out which nodes have them.
 *
 * @param progress is told of a long wait for a leader
 */
public record NodeSelector(LiveLab lab, ProgressReporter progress) {

    private static final Duration ELECTION_TIMEOUT = Duration.ofSeconds(20);
    private static final Duration SILENT_WAIT = Duration.ofSeconds(3);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

    /** Whether the word is a role, and not the name of a node. */
    public boolean isRole(String word) {
        return TargetResolver.isRole(word, lab.spec().nodeNames());
    }

    /**
     * The nodes that these arguments select, each once. An argument may have several words, separated by commas.
     *
     * @throws LabException for an unknown name, and for a role that no node has
     */
    public List<NodeSpec> select(List<String> arguments) throws InterruptedException {
        var words = new ArrayList<String>();
        arguments.forEach(it -> words.addAll(List.of(it.toLowerCase(Locale.ROOT).split(",", -1))));
        var names = lab.spec().nodeNames();
        for (var word : words) {
            if (!names.contains(word) && !isRole(word)) {
                throw LabException.invalid("this lab has no node '%s'; its nodes are %s%nA role also selects nodes: %s"
                        .formatted(word, lab.spec().names(), String.join(", ", TargetResolver.ROLES)));
            }
        }
        var ranked = TargetResolver.needsLeader(words, names)
                ? rank(words, new FaultStore(lab.faultDaemon()).effective())
                : names;
        var selected = new TargetResolver(ranked).select(words);
        if (selected.isEmpty() && !words.isEmpty()) {
            throw LabException.invalid(
                    "this lab has no follower, since %s is its only member".formatted(ranked.getFirst()));
        }
        return selected.stream().map(lab.spec()::node).toList();
    }

    /** The node that this argument selects; throws {@link LabException} if it selects several. */
    public NodeSpec selectOne(String argument) throws InterruptedException {
        var nodes = select(List.of(argument));
        if (nodes.size() > 1) {
            throw LabException.invalid("'%s' selects %d nodes, but one is needed: name it, or use leader or follower"
                    .formatted(argument, nodes.size()));
        }
        return nodes.getFirst();
    }

    /** The members and the named nodes. The leader comes first, and then the running voters without a fault. */
    List<String> rank(List<String> named, EffectiveFaults active) throws InterruptedException {
        var status = awaitLeader(active);
        var running = running(status, active);
        var leader = status.leader().orElseThrow().node().name();
        var affected = active.nodes(_ -> true);
        Predicate<String> member = name -> status.members().isEmpty()
                || status.member(lab.spec().node(name)).isPresent();
        Predicate<String> voter = name -> status.member(lab.spec().node(name))
                .filter(MemberReport::isVoter)
                .isPresent();
        return lab.spec().nodeNames().stream()
                .filter(member.or(named::contains))
                .sorted(Comparator.comparing((String it) -> !it.equals(leader))
                        .thenComparing(it -> !voter.test(it))
                        .thenComparing(it -> !running.contains(it))
                        .thenComparing(affected::contains))
                .toList();
    }

    private LabStatus awaitLeader(EffectiveFaults active) throws InterruptedException {
        var deadline = Deadline.in(ELECTION_TIMEOUT, lab.time());
        var silence = Deadline.in(SILENT_WAIT, lab.time());
        boolean hasTold = false;
        var status = new ClusterProbe(lab).probeRoles();
        while (status.leader().isEmpty()) {
            int quorum = status.members().isEmpty() ? 1 : status.voters().quorum();
            if (running(status, active).size() + status.otherMembers().size() < quorum) {
                throw LabException.unhealthy("there is no leader, since too few nodes run to elect one:"
                        + " name the nodes, or see `labctl status`");
            }
            if (deadline.isOver()) {
                throw LabException.unhealthy("there is no leader: name the nodes, or see `labctl status`");
            }
            if (silence.isOver() && !hasTold) {
                progress.note(
                        "waiting up to %d s for the election of a leader".formatted(ELECTION_TIMEOUT.toSeconds()));
                hasTold = true;
            }
            lab.time().pause(POLL_INTERVAL);
            status = new ClusterProbe(lab).probeRoles();
        }
        return status;
    }

    /** The nodes whose processes run. A throttled node is paused only part of the time. */
    static List<String> running(LabStatus status, EffectiveFaults active) {
        var names = new ArrayList<String>();
        for (var report : status.reports()) {
            var name = report.node().name();
            if (report.process()
                    .filter(it -> !it.paused() || active.throttleRatio(name) > 0)
                    .isPresent()) {
                names.add(name);
            }
        }
        return names;
    }
}
