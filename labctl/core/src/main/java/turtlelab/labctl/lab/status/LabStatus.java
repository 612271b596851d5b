package turtlelab.labctl.lab.status;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import turtlelab.common.client.NodeStatus;
import turtlelab.common.quorum.Voters;
import turtlelab.drivers.api.NodeSpec;

/**
 * A snapshot of a lab's cluster, taken by {@link ClusterProbe}. It defines two words. A <em>healthy</em> member serves
 * clients. A <em>voting</em> member is a voter that follows the leader or leads, even if an alarm makes it unhealthy.
 * One whose linearizable read has failed is not voting, since it cannot take part in a commit. One that has served such
 * a read is voting, and so is the leader that has confirmed the read, whether or not it answers labctl.
 *
 * @param split present if the nodes do not form one cluster
 * @param members the member list of the main cluster; empty if no node has told it
 */
public record LabStatus(List<NodeReport> reports, Optional<ClusterSplit> split, List<MemberReport> members) {
    public LabStatus {
        reports = List.copyOf(reports);
        members = List.copyOf(members);
    }

    /** A snapshot without the member list. */
    LabStatus(List<NodeReport> reports, Optional<ClusterSplit> split) {
        this(reports, split, List.of());
    }

    /** A copy in which these reports replace those of their nodes. */
    LabStatus with(List<NodeReport> changed) {
        var byNode = changed.stream().collect(Collectors.toMap(NodeReport::node, it -> it));
        var entries = new ArrayList<MemberReport>();
        for (var it : members) {
            var health = it.node().map(byNode::get).map(NodeReport::health).orElse(it.health());
            entries.add(new MemberReport(it.member(), it.node(), health, it.status(), it.correctPeerUrl()));
        }
        return new LabStatus(
                reports.stream().map(it -> byNode.getOrDefault(it.node(), it)).toList(), split, entries);
    }

    /** Whether, besides being healthy, every node is a voter with a correct entry in the member list. */
    public boolean isFlawless() {
        var nodes = reports.stream().map(NodeReport::node).toList();
        return isHealthy()
                && allHealthy()
                && members.stream().allMatch(it -> it.isVoter() && it.problem().isEmpty() && !it.isMisnamed(nodes));
    }

    /** Whether the nodes form one cluster, all of whose members are healthy. */
    public boolean isHealthy() {
        return !members.isEmpty()
                && members.stream().allMatch(MemberReport::isHealthy)
                && areHealthy(reports.stream().map(NodeReport::node).toList());
    }

    /** Whether there is one cluster, in which a majority of the voters is healthy. */
    public boolean hasHealthyQuorum() {
        long healthy =
                members.stream().filter(it -> it.isVoter() && it.isHealthy()).count();
        return split.isEmpty() && healthy >= voters().quorum();
    }

    /** Whether there is one cluster, and those of these nodes that are its members are healthy. */
    public boolean areHealthy(List<NodeSpec> nodes) {
        var chosen =
                memberNodes().stream().filter(it -> nodes.contains(it.node())).toList();
        return split.isEmpty() && !chosen.isEmpty() && chosen.stream().allMatch(NodeReport::isHealthy);
    }

    /** Whether every node is healthy on its own, in whatever cluster. */
    public boolean allHealthy() {
        return reports.stream().allMatch(NodeReport::isHealthy);
    }

    /** The nodes that are not known to be removed. */
    public List<NodeReport> memberNodes() {
        return reports.stream()
                .filter(report -> report.health() != NodeHealth.REMOVED)
                .toList();
    }

    /** The members that are no nodes of the lab. */
    public List<MemberReport> otherMembers() {
        return members.stream().filter(it -> it.node().isEmpty()).toList();
    }

    public NodeReport report(NodeSpec node) {
        return reports.stream().filter(it -> it.node().equals(node)).findFirst().orElseThrow();
    }

    /** The node's entry in the member list. */
    public Optional<MemberReport> member(NodeSpec node) {
        return members.stream()
                .filter(it -> it.node().equals(Optional.of(node)))
                .findFirst();
    }

    /** The node that leads in the highest term; of separate clusters, that of the main one. */
    public Optional<NodeReport> leader() {
        return reports.stream()
                .filter(it -> it.isLeader() && !isOutside(it.node()))
                .max(Comparator.comparingLong(NodeReport::term));
    }

    /** The status of the leader that this one names, if that responds and agrees that it leads. */
    public Optional<NodeStatus> leaderOf(NodeStatus own) {
        return responses(reports)
                .filter(it -> it.isLeader() && it.memberId() == own.leader())
                .findFirst();
    }

    /** The leader of the main cluster, which may be no node of the lab. */
    private Optional<NodeStatus> mainLeader() {
        return responses(leader().stream().toList())
                .filter(NodeStatus::isLeader)
                .max(Comparator.comparingLong(NodeStatus::term));
    }

    private Stream<NodeStatus> responses(List<NodeReport> nodes) {
        return Stream.concat(
                        nodes.stream().map(NodeReport::status),
                        otherMembers().stream().map(MemberReport::status))
                .flatMap(Optional::stream);
    }

    public boolean hasLeader() {
        return mainLeader().isPresent();
    }

    public boolean isVoting(MemberReport member) {
        if (!member.isVoter()) {
            return false;
        }
        if (hasServedRead(member) || hasConfirmedRead(member)) {
            return true;
        }
        return hasLeader()
                && member.node().map(this::report).filter(NodeReport::isCutOff).isEmpty()
                && member.status().map(NodeStatus::leader).equals(mainLeader().map(NodeStatus::memberId));
    }

    private boolean hasServedRead(MemberReport member) {
        return member.isVoter()
                && member.status().isPresent()
                && member.node()
                        .map(this::report)
                        .filter(NodeReport::hasServedRead)
                        .isPresent();
    }

    /** Whether it is silent to labctl, but leads a voter that has served a read. */
    private boolean hasConfirmedRead(MemberReport leader) {
        return isSilent(leader) && members.stream().anyMatch(it -> hasServedRead(it) && namesAsLeader(it, leader));
    }

    private boolean isSilent(MemberReport member) {
        return member.status().isEmpty() && runs(member);
    }

    private static boolean namesAsLeader(MemberReport member, MemberReport leader) {
        return member.status().filter(it -> it.leader() == leader.member().id()).isPresent();
    }

    /** The counts for the quorum guard. A served read proves a quorum even if labctl cannot name all of it. */
    public Voters voters() {
        var voters = members.stream().filter(MemberReport::isVoter).toList();
        int started = (int) voters.stream().filter(it -> it.member().started()).count();
        int named = (int) voters.stream().filter(this::isVoting).count();
        int proven = voters.stream().anyMatch(this::hasServedRead) ? Voters.quorum(voters.size()) : 0;
        return new Voters(started, voters.size() - started, Math.max(named, proven));
    }

    /**
     * How many of the {@link #voters} may stop voting when the nodes of these members stop. A vote that only a served
     * read proves may be that of any node that runs, such as one on a copy of another member's data.
     */
    public int countVotesAtRisk(List<MemberReport> stopping) {
        long unnamed =
                voters().voting() - members.stream().filter(this::isVoting).count();
        long named = stopping.stream().filter(this::isVoting).count();
        long candidates =
                stopping.stream().filter(it -> !isVoting(it) && mayRun(it)).count();
        return (int) (named + Math.min(unnamed, candidates));
    }

    /** labctl cannot see the process of a member that is no node of the lab. */
    private boolean mayRun(MemberReport member) {
        return member.node().map(it -> report(it).process().isPresent()).orElse(true);
    }

    /** Whether too few voters are left for a quorum, even if all vote that labctl has no timely answer from. */
    public boolean lacksQuorum() {
        return !members.isEmpty() && voters().voting() + countUndecided() < voters().quorum();
    }

    /**
     * The voters that run but are silent to labctl, whose read was too slow under a leader that may be working, or in
     * whose place a copy may vote.
     */
    private long countUndecided() {
        return members.stream()
                .filter(it -> it.isVoter() && !isVoting(it))
                .filter(it -> isSilent(it) || followsPossibleLeader(it) || mayVoteThroughCopy(it))
                .count();
    }

    private boolean followsPossibleLeader(MemberReport member) {
        return members.stream()
                .filter(it -> isSilent(it) || namesAsLeader(it, it) || mayVoteThroughCopy(it))
                .anyMatch(it -> namesAsLeader(member, it));
    }

    /** Whether a node on a copy of the member's data leads, or follows a leader. */
    public boolean mayVoteThroughCopy(MemberReport member) {
        return findCopies(member).stream().anyMatch(NodeReport::knowsALeader);
    }

    /** The other nodes that respond under the member's ID. */
    public List<NodeReport> findCopies(MemberReport member) {
        var id = Optional.of(member.member().id());
        return reports.stream()
                .filter(it ->
                        it.isCopy() && it.status().map(NodeStatus::memberId).equals(id))
                .toList();
    }

    public int learnerCount() {
        return members.size() - voters().count();
    }

    /** The quorum arithmetic in one sentence; empty without a member list. */
    public Optional<String> describeQuorum() {
        if (members.isEmpty()) {
            return Optional.empty();
        }
        var voters = voters();
        if (voters.hasQuorum()) {
            return Optional.of(
                    "%s, so %s may fail.".formatted(voters, voters.tolerance() == 0 ? "none" : voters.tolerance()));
        }
        if (!lacksQuorum()) {
            return Optional.of(("%s as far as labctl can see. It has no timely answer from %d more,"
                            + " so whether writes succeed is unknown.")
                    .formatted(voters, countUndecided()));
        }
        long running = members.stream().filter(it -> it.isVoter() && runs(it)).count();
        var cause =
                running < voters.quorum() ? ", since only %d %s".formatted(running, running == 1 ? "runs" : "run") : "";
        return Optional.of("%s%s: writes fail.".formatted(voters, cause));
    }

    /** Whether this very member runs. An etcd that was started without a quorum runs, but answers no client. */
    public boolean runs(MemberReport member) {
        if (member.status().isPresent()) {
            return true;
        }
        return member.node()
                .map(this::report)
                .filter(it -> it.health() == NodeHealth.UNREACHABLE && !it.hasLostMachine())
                .isPresent();
    }

    /** Whether the node belongs to another cluster than the main one. */
    public boolean isOutside(NodeSpec node) {
        return split.filter(it -> it.outsiders().contains(node)).isPresent();
    }

    public boolean hasRunningNode() {
        return reports.stream().anyMatch(it -> it.process().isPresent());
    }

    /** Whether no election and no start is under way, so that another snapshot would tell no more. */
    boolean isSettled() {
        return !hasRunningNode()
                || (hasLeader()
                        && !mayChangeMainCluster()
                        && reports.stream().noneMatch(it -> it.health() == NodeHealth.UNREACHABLE));
    }

    /** Whether a larger cluster lacks only a leader to be the main one. The advice would be to replace its nodes. */
    boolean mayChangeMainCluster() {
        var clusters = split.map(ClusterSplit::clusters).orElse(List.of());
        return clusters.stream().anyMatch(it -> it.size() > clusters.getFirst().size());
    }

    /** Whether, besides, every running node has found a leader, or never will. */
    boolean isStable() {
        return isSettled() && reports.stream().noneMatch(it -> it.isCutOff() && !it.isFull() && !isOutside(it.node()));
    }
}
