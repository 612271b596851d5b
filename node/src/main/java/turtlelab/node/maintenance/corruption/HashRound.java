package turtlelab.node.maintenance.corruption;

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
import turtlelab.node.state.corruption.HashCheckpoint;
import turtlelab.node.state.corruption.RevisionSpan;
import turtlelab.node.state.corruption.StateHashes;

/**
 * One comparison of all members' hashes. A log entry makes each take a checkpoint at the same
 * index; applying it also shows that this member has caught up.
 *
 * @param index of that entry
 * @param own this member's hashes
 * @param responses the number of other members that responded
 * @param unresponsive members that did not respond
 */
record HashRound(long index, Set<MemberId> corrupt, StateHashes own, int responses, Set<MemberId> unresponsive) {
    /** Runs a comparison; empty if there is no leader in time or this member has no hashes. */
    static Optional<HashRound> run(Replica replica, StateHashClient peers, List<RevisionSpan> spans, Duration timeout) {
        return checkpoint(replica, timeout).flatMap(index -> {
            var request = new StateHashes.Request(index, spans);
            var hashes = collect(replica, peers, request, timeout);
            return Optional.ofNullable(hashes.get(replica.self())).map(own -> evaluate(replica, index, own, hashes));
        });
    }

    /** Whether any other member responded. */
    boolean hasResponses() {
        return responses > 0;
    }

    /** Keeps only the members that both rounds found corrupt. */
    HashRound intersect(HashRound other) {
        var both = new TreeSet<>(corrupt);
        both.retainAll(other.corrupt);
        return new HashRound(index, both, own, responses, unresponsive);
    }

    private static HashRound evaluate(Replica replica, long index, StateHashes own, Map<MemberId, StateHashes> hashes) {
        var voters = members(replica, member -> !member.learner());
        var unresponsive = members(replica, member -> member.started() && !hashes.containsKey(member.id()));
        return new HashRound(index, new HashMajority(voters, hashes).corrupt(), own, hashes.size() - 1, unresponsive);
    }

    private static Set<MemberId> members(Replica replica, Predicate<MemberInfo> which) {
        return replica.state().members().list().stream()
                .filter(which)
                .map(MemberInfo::id)
                .collect(Collectors.toSet());
    }

    private static Optional<Long> checkpoint(Replica replica, Duration timeout) {
        return replica.execute(HashCheckpoint.MARKER)
                .thenApply(outcome -> outcome instanceof Outcome.Applied(var _, var index, var _)
                        ? Optional.of(index)
                        : Optional.<Long>empty())
                .completeOnTimeout(Optional.empty(), timeout.toMillis(), TimeUnit.MILLISECONDS)
                .join();
    }

    private static Map<MemberId, StateHashes> collect(
            Replica replica, StateHashClient peers, StateHashes.Request request, Duration timeout) {
        var responses = new HashMap<MemberId, CompletableFuture<Optional<StateHashes>>>();
        for (var member : replica.state().members().list()) {
            if (member.id().equals(replica.self())) {
                responses.put(member.id(), own(replica, request, timeout));
            } else if (member.started()) {
                responses.put(member.id(), peers.hashes(member, request, timeout));
            }
        }
        var hashes = new HashMap<MemberId, StateHashes>();
        responses.forEach((member, response) -> response.join().ifPresent(it -> hashes.put(member, it)));
        return hashes;
    }

    /** This member's hashes; empty if its file is being replaced or its thread is overloaded. */
    private static CompletableFuture<Optional<StateHashes>> own(
            Replica replica, StateHashes.Request request, Duration timeout) {
        return replica.maintenance()
                .stateHashes(request)
                .completeOnTimeout(Optional.empty(), timeout.toMillis(), TimeUnit.MILLISECONDS)
                .exceptionally(_ -> Optional.empty());
    }
}
