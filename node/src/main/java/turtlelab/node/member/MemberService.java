package turtlelab.node.member;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import turtlelab.node.base.MemberId;
import turtlelab.node.replica.Outcome;
import turtlelab.node.state.MemberTable;
import turtlelab.node.state.Rejection;

/**
 * The membership service shared by gRPC, the gateway and v2. It validates URLs, applies etcd's
 * strict reconfiguration check and learner rules, and derives new member IDs from the clock.
 * Futures complete within the request deadline.
 */
public interface MemberService {
    /** All members in the applied state, ascending by ID. */
    MemberTable list();

    /** The leader as a member; empty when none is known. */
    Optional<MemberTable.MemberInfo> leader();

    CompletableFuture<Response> add(List<String> peerUrls, boolean learner);

    CompletableFuture<Response> remove(MemberId id);

    CompletableFuture<Response> update(MemberId id, List<String> peerUrls);

    CompletableFuture<Response> promote(MemberId id);

    /** How a membership request ended. */
    sealed interface Response {
        /** The change was applied; {@code member} is its subject, in its last state if removed. */
        record Changed(MemberTable.MemberInfo member, MemberTable members) implements Response {}

        /** Refused by a rule; {@code detail} is empty or says which URL or count is wrong. */
        record Refused(Rejection rejection, String detail) implements Response {}

        /** Was removed earlier and can never come back (v2 answers 410). */
        record AlreadyRemoved(MemberId id) implements Response {}

        /** The change was not applied, or its outcome is unknown. */
        record Failed(Outcome.Change outcome) implements Response {}
    }
}
