package turtlelab.common.client;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Idempotent membership changes. A request whose response was lost may have been applied, and its
 * repetition is then refused. So after each failure the member list decides. Attempts go to the
 * endpoints in turn.
 */
public record MembershipChanger(GatewayCluster cluster, RetryLoop retries) {

    private interface Change<T> {
        T send(GatewayCluster at) throws IOException, GatewayException;
    }

    /** Adds a member at these URLs, or returns the one that is there and has never started. */
    public GatewayCluster.Changed add(List<String> peerUrls, boolean learner)
            throws IOException, GatewayException, InterruptedException {
        return apply(
                at -> at.add(peerUrls, learner),
                members -> members.stream()
                        .filter(it -> it.isUnstartedAt(peerUrls) && it.learner() == learner)
                        .findFirst()
                        .map(it -> new GatewayCluster.Changed(it, members)));
    }

    /** Removes the member, if it is one, and returns the others. */
    public List<RemoteMember> remove(long id) throws IOException, GatewayException, InterruptedException {
        return apply(
                at -> at.remove(id), members -> find(members, id).isEmpty() ? Optional.of(members) : Optional.empty());
    }

    /** Gives the member these peer URLs, and returns all members. */
    public List<RemoteMember> update(long id, List<String> peerUrls)
            throws IOException, GatewayException, InterruptedException {
        return apply(at -> at.update(id, peerUrls), _ -> Optional.empty());
    }

    /** Makes the member a voter, once it has started and caught up. */
    public void promote(long id) throws IOException, GatewayException, InterruptedException {
        var _ = retries.retry(number -> {
            var at = cluster.startingAt(number);
            var members = at.members();
            var member = find(members, id).orElseThrow(() -> new IOException("%x is not a member".formatted(id)));
            if (!member.started()) {
                throw new IOException(member.displayName() + " has not started");
            }
            return member.learner() ? at.promote(id) : members;
        });
    }

    private <T> T apply(Change<T> change, Function<List<RemoteMember>, Optional<T>> findResult)
            throws IOException, GatewayException, InterruptedException {
        return retries.retry(number -> {
            var at = cluster.startingAt(number);
            try {
                return change.send(at);
            } catch (IOException | GatewayException e) {
                var result = tryList(at).flatMap(findResult);
                if (result.isEmpty()) {
                    throw e;
                }
                return result.get();
            }
        });
    }

    private static Optional<List<RemoteMember>> tryList(GatewayCluster at) {
        try {
            return Optional.of(at.members());
        } catch (IOException | GatewayException _) {
            return Optional.empty();
        }
    }

    private static Optional<RemoteMember> find(List<RemoteMember> members, long id) {
        return members.stream().filter(it -> it.id() == id).findFirst();
    }
}
