package turtlelab.common.membership.join;

import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import turtlelab.common.base.Clock;
import turtlelab.common.base.IoErrors;
import turtlelab.common.client.GatewayCluster;
import turtlelab.common.client.GatewayException;
import turtlelab.common.client.LoopbackUrls;
import turtlelab.common.client.MembershipChanger;
import turtlelab.common.client.MembershipStatus;
import turtlelab.common.client.RemoteMember;
import turtlelab.common.client.RetryLoop;
import turtlelab.common.discovery.RegistryException;
import turtlelab.common.membership.join.JoinResult.Kind;
import turtlelab.common.membership.join.JoinResult.Refused;
import turtlelab.common.quorum.QuorumGuard;
import turtlelab.common.quorum.QuorumVerdict;

/**
 * The join of a node without data to a running cluster. It uses a prepared member entry, or adds
 * one after removing the members that its strategy allows. It holds the join lock and probes the
 * members again before every change.
 */
final class FreshJoin {
    private static final Duration JOIN_MARGIN = Duration.ofSeconds(30);
    private static final Duration TAKEOVER_MARGIN = Duration.ofSeconds(15);

    /** The fix that is appended to elastic-etcd's messages. */
    private static final String FULL_HINT = ": raise --cluster-size, or remove a member first";

    private static final String NO_DEAD = "full cluster and no dead member" + FULL_HINT;

    private final GatewayCluster cluster;
    private final MemberSource source;
    private final JoinRequest request;
    private final Clock clock;
    private final JoinJournal journal;

    /** The members that a dry run would have removed. */
    private final Set<Long> dryRunRemoved = new HashSet<>();

    FreshJoin(GatewayCluster cluster, MemberSource source, JoinRequest request, Clock clock, JoinJournal journal) {
        this.cluster = cluster;
        this.source = source;
        this.request = request;
        this.clock = clock;
        this.journal = journal;
    }

    /** Aborts the join; earlier changes are not undone, and are safe. */
    private static final class AbortException extends Exception {
        private static final long serialVersionUID = 1;
        private final transient Refused refused;

        AbortException(Kind kind, String reason) {
            super(reason);
            this.refused = new Refused(kind, reason);
        }
    }

    /**
     * Runs the join.
     *
     * @param maxMembers the maximum number of members
     */
    JoinResult join(int maxMembers) throws IOException, GatewayException, InterruptedException {
        try {
            if (request.options().strategy() == JoinStrategy.PREPARE
                    || request.options().dryRun()) {
                return joinLocked(maxMembers);
            }
            var lock = JoinLock.acquire(cluster, request.node().name(), lockTimeouts(), clock, journal);
            if (lock.isEmpty()) {
                return new Refused(Kind.RACE, "another node has been joining for a while: try again");
            }
            try (var _ = lock.get()) {
                return joinLocked(maxMembers);
            }
        } catch (AbortException abort) {
            return abort.refused;
        }
    }

    /** A join takes at most the time to confirm a failure, plus a margin. */
    private JoinLock.Timeouts lockTimeouts() {
        var abandoned = request.limits().deadAfter().plus(JOIN_MARGIN);
        return new JoinLock.Timeouts(abandoned.plus(TAKEOVER_MARGIN), abandoned);
    }

    private JoinResult joinLocked(int maxMembers)
            throws IOException, GatewayException, InterruptedException, AbortException {
        var status = probeAll();
        var prepared = prepared(status);
        if (prepared.isPresent()) {
            journal.note("a member entry is prepared for this node: using it");
            return joined(cluster.members(), prepared.get());
        }
        if (request.options().strategy() == JoinStrategy.PREPARE) {
            throw new AbortException(
                    Kind.USAGE,
                    "no member entry is prepared for %s: run `etcdctl member add %s --peer-urls=%s` first"
                            .formatted(
                                    String.join(",", request.node().peerUrls()),
                                    request.node().name(),
                                    String.join(",", request.node().peerUrls())));
        }
        refuseLoopback(status);
        status = removeStale(status, maxMembers);
        check(status, maxMembers);
        return add();
    }

    private void refuseLoopback(MembershipStatus status) throws AbortException {
        var node = request.node().peerUrls();
        var others = status.members().stream().flatMap(it -> it.member().peerUrls().stream());
        if (LoopbackUrls.unreachableByPeers(node, others.toList())) {
            throw new AbortException(
                    Kind.USAGE,
                    ("cannot advertise loopback URL %s to members on other hosts:"
                                    + " set --initial-advertise-peer-urls to a routable address")
                            .formatted(String.join(",", node)));
        }
    }

    private MembershipStatus probeAll() throws IOException, GatewayException, InterruptedException {
        var status = MembershipStatus.of(cluster, Joiner.probe(request, clock)).without(dryRunRemoved);
        for (var probed : status.members()) {
            journal.note("member %s%s: %s, %s (%d ms)"
                    .formatted(
                            probed.member().displayName(),
                            probed.member().learner() ? " (learner)" : "",
                            probed.health().state(),
                            probed.health().reason(),
                            probed.health().took().toMillis()));
        }
        return status;
    }

    private Optional<RemoteMember> prepared(MembershipStatus status) {
        return status.members().stream()
                .map(MembershipStatus.Probed::member)
                .filter(it -> it.isUnstartedAt(request.node().peerUrls()))
                .findFirst();
    }

    private MembershipStatus removeStale(MembershipStatus status, int maxMembers)
            throws IOException, GatewayException, InterruptedException, AbortException {
        var staleEntry = staleEntry(status);
        if (staleEntry.isPresent()) {
            remove(staleEntry.get(), status);
            return probeAll();
        }
        return switch (request.options().strategy()) {
            case PREPARE, ADD -> status;
            case REPLACE -> status.members().size() < maxMembers ? status : replace(status);
            case PRUNE -> prune(status);
        };
    }

    /**
     * This node's stale entry, by URL or name. It must be dead, and the strategy must allow
     * removal.
     */
    private Optional<RemoteMember> staleEntry(MembershipStatus status) throws InterruptedException, AbortException {
        var node = request.node();
        for (var probed : status.members()) {
            var member = probed.member();
            boolean sameUrl = member.peerUrls().stream().anyMatch(node.peerUrls()::contains);
            if (!sameUrl && !(member.started() && member.name().equals(node.name()))) {
                continue;
            }
            if (!probed.health().dead()) {
                var message = "the member %s %s running at %s (%s): choose another %s"
                        .formatted(
                                member.displayName(),
                                probed.health().alive() ? "is" : "may still be",
                                String.join(",", member.peerUrls()),
                                probed.health().reason(),
                                sameUrl ? "address" : "name");
                throw new AbortException(Kind.USAGE, message);
            }
            if (request.options().strategy() == JoinStrategy.ADD) {
                var message = ("the member %s is this node's stale entry:"
                                + " run `etcdctl member remove %s`, or join with --join-strategy replace")
                        .formatted(member.displayName(), member.hex());
                throw new AbortException(Kind.USAGE, message);
            }
            if (!sameUrl && detector().confirm(List.of(member), status).isEmpty()) {
                throw new AbortException(
                        Kind.USAGE,
                        "the member %s may still be running: choose another name".formatted(member.displayName()));
            }
            journal.note("%s is this node's stale entry".formatted(member.displayName()));
            return Optional.of(member);
        }
        return Optional.empty();
    }

    private MembershipStatus replace(MembershipStatus status)
            throws IOException, GatewayException, InterruptedException, AbortException {
        var suspects = suspects(status);
        if (suspects.isEmpty()) {
            throw new AbortException(Kind.FULL, NO_DEAD);
        }
        requireSafe(QuorumGuard.replaceDead(status.voters()), "replacing a dead member");
        var dead = detector().confirm(List.of(suspects.getFirst()), status);
        if (dead.isEmpty()) {
            throw new AbortException(Kind.FULL, NO_DEAD);
        }
        remove(dead.getFirst(), status);
        return probeAll();
    }

    private MembershipStatus prune(MembershipStatus status)
            throws IOException, GatewayException, InterruptedException, AbortException {
        var now = status;
        for (var dead : detector().confirm(suspects(status), status)) {
            if (!QuorumGuard.remove(now.voters(), false).allowed() && !dead.learner()) {
                journal.note("the guard stops the pruning before " + dead.displayName());
                break;
            }
            remove(dead, now);
            now = probeAll();
        }
        return now;
    }

    /** The members that appear dead. One that has never started is pending, not dead. */
    private static List<RemoteMember> suspects(MembershipStatus status) {
        return status.members().stream()
                .filter(probed -> probed.member().started() && probed.health().dead())
                .map(MembershipStatus.Probed::member)
                .toList();
    }

    private FailureDetector detector() {
        return new FailureDetector(
                Joiner.probe(request, clock), request.limits().deadAfter(), journal);
    }

    private void remove(RemoteMember member, MembershipStatus status)
            throws IOException, GatewayException, InterruptedException, AbortException {
        if (!member.learner()) {
            requireSafe(QuorumGuard.remove(status.voters(), false), "removing " + member.displayName());
        }
        if (request.options().dryRun()) {
            journal.note("would remove the dead member %s".formatted(member.displayName()));
            dryRunRemoved.add(member.id());
            return;
        }
        journal.note("removing the dead member %s".formatted(member.displayName()));
        retry(changes -> changes.remove(member.id()));
        try {
            source.unregister(member.hex());
        } catch (IOException e) {
            journal.warn("%s still lists it: %s".formatted(source.description(), IoErrors.describe(e)));
        } catch (RegistryException e) {
            journal.warn("%s still lists it: %s".formatted(source.description(), e.getMessage()));
        }
    }

    private void check(MembershipStatus status, int maxMembers) throws AbortException {
        var members = status.members().size();
        if (members >= maxMembers) {
            throw new AbortException(
                    Kind.FULL, "cluster is already full with %d members".formatted(members) + FULL_HINT);
        }
        var voters = status.voters();
        requireSafe(
                request.options().learner()
                        ? QuorumGuard.addLearner(voters, status.learners())
                        : QuorumGuard.addVoter(voters),
                "adding this node");
    }

    private void requireSafe(QuorumVerdict verdict, String what) throws AbortException {
        switch (verdict) {
            case QuorumVerdict.Allowed(var calculation, var warning) -> {
                journal.note("guard: %s is safe. %s".formatted(what, calculation));
                warning.ifPresent(journal::warn);
            }
            case QuorumVerdict.Refused(var calculation, var fix) -> {
                journal.note("guard: %s is NOT safe. %s".formatted(what, calculation));
                throw new AbortException(
                        Kind.GUARD,
                        "%s would put the quorum at risk. %s Instead: %s".formatted(what, calculation, fix));
            }
        }
    }

    private JoinResult add() throws IOException, GatewayException, InterruptedException, AbortException {
        var node = request.node();
        var learner = request.options().learner();
        if (request.options().dryRun()) {
            journal.note("would add %s".formatted(node.entry()));
            var self = new RemoteMember(0, node.name(), node.peerUrls(), List.of(), learner);
            var others = cluster.members().stream().filter(it -> !dryRunRemoved.contains(it.id()));
            return joined(Stream.concat(others, Stream.of(self)).toList(), self);
        }
        var added = retry(changes -> changes.add(node.peerUrls(), learner));
        journal.note("added as %s %s"
                .formatted(learner ? "learner" : "voter", added.member().hex()));
        try {
            source.register(added.member().hex(), node.entry());
        } catch (IOException e) {
            journal.warn("%s does not list it: %s".formatted(source.description(), IoErrors.describe(e)));
        } catch (RegistryException e) {
            journal.warn("%s does not list it: %s".formatted(source.description(), e.getMessage()));
        }
        return joined(added.members().isEmpty() ? cluster.members() : added.members(), added.member());
    }

    private interface Change<T> {
        T apply(MembershipChanger changes) throws IOException, GatewayException, InterruptedException;
    }

    private <T> T retry(Change<T> change) throws IOException, InterruptedException, AbortException {
        try {
            return change.apply(new MembershipChanger(cluster, RetryLoop.ofTransientErrors(clock)));
        } catch (GatewayException e) {
            var text = String.valueOf(e.getMessage());
            if (text.contains("exists")) {
                throw new AbortException(Kind.RACE, "a concurrent change came first: " + text);
            }
            if (!e.isRetryable()) {
                throw new AbortException(Kind.GUARD, "the cluster refuses: " + text);
            }
            throw new AbortException(
                    Kind.GUARD,
                    "the cluster refuses for %d s: %s; bring its dead members back, or remove them"
                            .formatted(RetryLoop.TIMEOUT.toSeconds(), text));
        }
    }

    private JoinResult joined(List<RemoteMember> members, RemoteMember self) {
        return new JoinResult.Join(
                self.id(), self.peerUrls(), Joiner.initialCluster(members, self.id(), request.node()), self.learner());
    }
}
