package turtlelab.node.maintenance.compare;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import turtlelab.node.base.MemberId;
import turtlelab.node.replica.Outcome;
import turtlelab.node.replica.Replica;
import turtlelab.node.state.MemberTable.MemberInfo;
import turtlelab.node.state.sum.Cut;
import turtlelab.node.state.sum.Stretch;
import turtlelab.node.state.sum.Sums;

/**
 * One comparison of all members' hashes. A log entry makes each take a checkpoint at the same index; applying it also shows that this member has caught up.
 * @param index of that entry
 * @param own this member's hashes
 * @param answers the number of other members that responded
 * @param silent members that did not respond
 */
record Round(long index, Set<MemberId> wrong, Sums own, int answers, Set<MemberId> silent) {
    /**
 * Runs a comparison; empty if there is no leader in time or this member has no hashes.
 */
    static Optional<Round> hold(
            Replica replica, PeerSums peers, List<Stretch> stretches, Duration patience) {
        return cut(replica, patience)
                .flatMap(
                        index -> {
                            var question = new Sums.Question(index, stretches);
                            var told = ask(replica, peers, question, patience);
                            return Optional.ofNullable(told.get(replica.self()))
                                    .map(own -> judged(replica, index, own, told));
                        });
    }

    /**
 * Whether any other member responded.
 */
    boolean isTelling() {
        return answers > 0;
    }

    /**
 * Keeps only the members that both rounds found corrupt.
 */
    Round agreeing(Round other) {
        var both = new TreeSet<>(wrong);
        both.retainAll(other.wrong);
        return new Round(index, both, own, answers, silent);
    }

    private static Round judged(Replica replica, long index, Sums own, Map<MemberId, Sums> told) {
        var voters = members(replica, member -> !member.learner());
        var silent = members(replica, member -> member.started() && !told.containsKey(member.id()));
        return new Round(index, new Verdict(voters, told).wrong(), own, told.size() - 1, silent);
    }

    private static Set<MemberId> members(Replica replica, Predicate<MemberInfo> which) {
        return replica.state().members().list().stream()
                .filter(which)
                .map(MemberInfo::id)
                .collect(Collectors.toSet());
    }

    private static Optional<Long> cut(Replica replica, Duration patience) {
        return replica.execute(Cut.HERE)
                .thenApply(
                        outcome ->
                                outcome instanceof Outcome.Applied(_, var index, _)
                                        ? Optional.of(index)
                                        : Optional.<Long>empty())
                .completeOnTimeout(Optional.empty(), patience.toMillis(), TimeUnit.MILLISECONDS)
                .join();
    }

    private static Map<MemberId, Sums> ask(
            Replica replica, PeerSums peers, Sums.Question question, Duration patience) {
        var answers = new HashMap<MemberId, CompletableFuture<Optional<Sums>>>();
        for (var member : replica.state().members().list()) {
            if (member.id().equals(replica.self())) {
                answers.put(member.id(), own(replica, question, patience));
            } else if (member.started()) {
                answers.put(member.id(), peers.sums(member, question, patience));
            }
        }
        var told = new HashMap<MemberId, Sums>();
        answers.forEach((member, answer) -> answer.join().ifPresent(it -> told.put(member, it)));
        return told;
    }

    /**
 * This member's hashes; empty if its file is being replaced or its thread is overloaded.
 */
    private static CompletableFuture<Optional<Sums>> own(
            Replica replica, Sums.Question question, Duration patience) {
        return replica.upkeep()
                .sums(question)
                .completeOnTimeout(Optional.empty(), patience.toMillis(), TimeUnit.MILLISECONDS)
                .exceptionally(_ -> Optional.empty());
    }
}
