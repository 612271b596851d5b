package turtlelab.join.elastic;

import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import turtlelab.join.base.Clock;
import turtlelab.join.base.Reason;
import turtlelab.join.cluster.Cluster;
import turtlelab.join.cluster.ClusterRefused;
import turtlelab.join.cluster.Loopback;
import turtlelab.join.cluster.Member;
import turtlelab.join.cluster.Picture;
import turtlelab.join.elastic.JoinResult.Kind;
import turtlelab.join.elastic.JoinResult.Refused;
import turtlelab.join.quorum.QuorumGuard;
import turtlelab.join.quorum.Verdict;
import turtlelab.join.registry.RegistryRefused;

/**
 * The join of a node without data to a running cluster. It uses a prepared member entry, or adds one after removing the members that its strategy allows. It holds the join lock and probes the members again before every change.
 */
final class Newcomer {
    private static final Duration QUICK_JOIN = Duration.ofSeconds(30);
    private static final Duration STEALING = Duration.ofSeconds(15);

    /**
 * The fix that is appended to elastic-etcd's messages.
 */
    private static final String ROOM = ": raise --cluster-size, or remove a member first";

    private static final String NO_DEAD = "full cluster and no dead member" + ROOM;

    private final Cluster cluster;
    private final Source source;
    private final JoinRequest request;
    private final Clock clock;
    private final Journal journal;

    /**
 * The members that a dry run would have removed.
 */
    private final Set<Long> removedOnPaper = new HashSet<>();

    Newcomer(Cluster cluster, Source source, JoinRequest request, Clock clock, Journal journal) {
        this.cluster = cluster;
        this.source = source;
        this.request = request;
        this.clock = clock;
        this.journal = journal;
    }

    /**
 * Aborts the join; earlier changes are not undone, and are safe.
 */
    private static final class Stop extends Exception {
        private static final long serialVersionUID = 1;
        private final transient Refused refused;

        Stop(Kind kind, String reason) {
            super(reason);
            this.refused = new Refused(kind, reason);
        }
    }

    /**
 * Runs the join.
 * @param room the maximum number of members
 */
    JoinResult join(int room) throws IOException, ClusterRefused, InterruptedException {
        try {
            if (request.manner().strategy() == Strategy.PREPARE || request.manner().dryRun()) {
                return joinLocked(room);
            }
            var lock = JoinLock.take(cluster, request.own().name(), patience(), clock, journal);
            if (lock.isEmpty()) {
                return new Refused(
                        Kind.RACE, "another node has been joining for a while: try again");
            }
            try (var _ = lock.get()) {
                return joinLocked(room);
            }
        } catch (Stop stop) {
            return stop.refused;
        }
    }

    /**
 * A join takes at most the time to confirm a failure, plus a margin.
 */
    private JoinLock.Patience patience() {
        var abandoned = request.limits().deadAfter().plus(QUICK_JOIN);
        return new JoinLock.Patience(abandoned.plus(STEALING), abandoned);
    }

    private JoinResult joinLocked(int room)
            throws IOException, ClusterRefused, InterruptedException, Stop {
        var picture = look();
        var prepared = prepared(picture);
        if (prepared.isPresent()) {
            journal.note("a member entry is prepared for this node: using it");
            return joined(cluster.members(), prepared.get());
        }
        if (request.manner().strategy() == Strategy.PREPARE) {
            throw new Stop(
                    Kind.USAGE,
                    "no member entry is prepared for %s: run `etcdctl member add %s --peer-urls=%s` first"
                            .formatted(
                                    String.join(",", request.own().peerUrls()),
                                    request.own().name(),
                                    String.join(",", request.own().peerUrls())));
        }
        refuseLoopback(picture);
        picture = makeRoom(picture, room);
        check(picture, room);
        return add();
    }

    private void refuseLoopback(Picture picture) throws Stop {
        var own = request.own().peerUrls();
        var others = picture.members().stream().flatMap(it -> it.member().peerUrls().stream());
        if (Loopback.misleads(own, others.toList())) {
            throw new Stop(
                    Kind.USAGE,
                    ("cannot advertise loopback URL %s to members on other hosts: set --initial-advertise-peer-urls to a routable address")
                            .formatted(String.join(",", own)));
        }
    }

    private Picture look() throws IOException, ClusterRefused, InterruptedException {
        var picture = Picture.of(cluster, Joiner.probe(request, clock)).without(removedOnPaper);
        for (var seen : picture.members()) {
            journal.note(
                    "member %s%s: %s, %s (%d ms)"
                            .formatted(
                                    seen.member().shown(),
                                    seen.member().learner() ? " (learner)" : "",
                                    seen.health().state(),
                                    seen.health().reason(),
                                    seen.health().took().toMillis()));
        }
        return picture;
    }

    private Optional<Member> prepared(Picture picture) {
        return picture.members().stream()
                .map(Picture.Seen::member)
                .filter(it -> it.waitsFor(request.own().peerUrls()))
                .findFirst();
    }

    private Picture makeRoom(Picture picture, int room)
            throws IOException, ClusterRefused, InterruptedException, Stop {
        var former = former(picture);
        if (former.isPresent()) {
            remove(former.get(), picture);
            return look();
        }
        return switch (request.manner().strategy()) {
            case PREPARE, ADD -> picture;
            case REPLACE -> picture.members().size() < room ? picture : replace(picture);
            case PRUNE -> prune(picture);
        };
    }

    /**
 * This node's stale entry, by URL or name. It must be dead, and the strategy must allow removal.
 */
    private Optional<Member> former(Picture picture) throws InterruptedException, Stop {
        var own = request.own();
        for (var seen : picture.members()) {
            var member = seen.member();
            boolean sameUrl = member.peerUrls().stream().anyMatch(own.peerUrls()::contains);
            if (!sameUrl && !(member.started() && member.name().equals(own.name()))) {
                continue;
            }
            if (!seen.health().dead()) {
                throw new Stop(
                        Kind.USAGE,
                        "the member %s is running at %s (%s): choose another %s"
                                .formatted(
                                        member.shown(),
                                        String.join(",", member.peerUrls()),
                                        seen.health().reason(),
                                        sameUrl ? "address" : "name"));
            }
            if (request.manner().strategy() == Strategy.ADD) {
                throw new Stop(
                        Kind.USAGE,
                        ("the member %s is this node's stale entry: run `etcdctl member remove %s`, or join with --join-strategy replace")
                                .formatted(member.shown(), member.hex()));
            }
            if (!sameUrl && watch().confirm(List.of(member), picture).isEmpty()) {
                throw new Stop(
                        Kind.USAGE,
                        "the member %s may still be running: choose another name"
                                .formatted(member.shown()));
            }
            journal.note("%s is this node's stale entry".formatted(member.shown()));
            return Optional.of(member);
        }
        return Optional.empty();
    }

    private Picture replace(Picture picture)
            throws IOException, ClusterRefused, InterruptedException, Stop {
        var suspects = suspects(picture);
        if (suspects.isEmpty()) {
            throw new Stop(Kind.FULL, NO_DEAD);
        }
        ask(QuorumGuard.replaceDead(picture.voters()), "replacing a dead member");
        var dead = watch().confirm(List.of(suspects.getFirst()), picture);
        if (dead.isEmpty()) {
            throw new Stop(Kind.FULL, NO_DEAD);
        }
        remove(dead.getFirst(), picture);
        return look();
    }

    private Picture prune(Picture picture)
            throws IOException, ClusterRefused, InterruptedException, Stop {
        var now = picture;
        for (var dead : watch().confirm(suspects(picture), picture)) {
            if (!QuorumGuard.remove(now.voters(), false).allowed() && !dead.learner()) {
                journal.note("the guard stops the pruning before " + dead.shown());
                break;
            }
            remove(dead, now);
            now = look();
        }
        return now;
    }

    /**
 * The members that appear dead. One that has never started is pending, not dead.
 */
    private static List<Member> suspects(Picture picture) {
        return picture.members().stream()
                .filter(seen -> seen.member().started() && seen.health().dead())
                .map(Picture.Seen::member)
                .toList();
    }

    private DeadWatch watch() {
        return new DeadWatch(Joiner.probe(request, clock), request.limits().deadAfter(), journal);
    }

    private void remove(Member member, Picture picture)
            throws IOException, ClusterRefused, InterruptedException, Stop {
        if (!member.learner()) {
            ask(QuorumGuard.remove(picture.voters(), false), "removing " + member.shown());
        }
        if (request.manner().dryRun()) {
            journal.note("would remove the dead member %s".formatted(member.shown()));
            removedOnPaper.add(member.id());
            return;
        }
        journal.note("removing the dead member %s".formatted(member.shown()));
        insist(changes -> changes.remove(member.id()));
        try {
            source.forget(member.hex());
        } catch (IOException e) {
            journal.warn("%s still lists it: %s".formatted(source.where(), Reason.of(e)));
        } catch (RegistryRefused e) {
            journal.warn("%s still lists it: %s".formatted(source.where(), e.getMessage()));
        }
    }

    private void check(Picture picture, int room) throws Stop {
        var members = picture.members().size();
        if (members >= room) {
            throw new Stop(
                    Kind.FULL, "cluster is already full with %d members".formatted(members) + ROOM);
        }
        var voters = picture.voters();
        ask(
                request.manner().learner()
                        ? QuorumGuard.addLearner(voters, picture.learners())
                        : QuorumGuard.addVoter(voters),
                "adding this node");
    }

    private void ask(Verdict verdict, String what) throws Stop {
        switch (verdict) {
            case Verdict.Allowed(var sums, var warning) -> {
                journal.note("guard: %s is safe. %s".formatted(what, sums));
                warning.ifPresent(journal::warn);
            }
            case Verdict.Refused(var sums, var cure) -> {
                journal.note("guard: %s is NOT safe. %s".formatted(what, sums));
                throw new Stop(
                        Kind.GUARD,
                        "%s would put the quorum at risk. %s Instead: %s"
                                .formatted(what, sums, cure));
            }
        }
    }

    private JoinResult add() throws IOException, ClusterRefused, InterruptedException, Stop {
        var own = request.own();
        var learner = request.manner().learner();
        if (request.manner().dryRun()) {
            journal.note("would add %s".formatted(own.entry()));
            var self = new Member(0, own.name(), own.peerUrls(), List.of(), learner);
            var others = cluster.members().stream().filter(it -> !removedOnPaper.contains(it.id()));
            return joined(Stream.concat(others, Stream.of(self)).toList(), self);
        }
        var added = insist(changes -> changes.add(own.peerUrls(), learner));
        journal.note(
                "added as %s %s".formatted(learner ? "learner" : "voter", added.member().hex()));
        try {
            source.note(added.member().hex(), own.entry());
        } catch (IOException e) {
            journal.warn("%s does not list it: %s".formatted(source.where(), Reason.of(e)));
        } catch (RegistryRefused e) {
            journal.warn("%s does not list it: %s".formatted(source.where(), e.getMessage()));
        }
        return joined(
                added.members().isEmpty() ? cluster.members() : added.members(), added.member());
    }

    private interface Change<T> {
        T make(Insistence changes) throws IOException, ClusterRefused, InterruptedException;
    }

    private <T> T insist(Change<T> change) throws IOException, InterruptedException, Stop {
        try {
            return change.make(new Insistence(cluster, clock));
        } catch (ClusterRefused e) {
            var text = String.valueOf(e.getMessage());
            if (text.contains("exists")) {
                throw new Stop(Kind.RACE, "a concurrent change came first: " + text);
            }
            if (!e.passing()) {
                throw new Stop(Kind.GUARD, "the cluster refuses: " + text);
            }
            throw new Stop(
                    Kind.GUARD,
                    "the cluster refuses for %d s: %s; bring its dead members back, or remove them"
                            .formatted(Insistence.LONGEST.toSeconds(), text));
        }
    }

    private JoinResult joined(List<Member> members, Member self) {
        return new JoinResult.Join(
                self.id(),
                self.peerUrls(),
                Joiner.initialCluster(members, self.id(), request.own()),
                self.learner());
    }
}
