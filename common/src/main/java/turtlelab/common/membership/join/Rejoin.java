package turtlelab.common.membership.join;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import turtlelab.common.base.Clock;
import turtlelab.common.base.IoErrors;
import turtlelab.common.client.GatewayCluster;
import turtlelab.common.client.GatewayException;
import turtlelab.common.client.MembershipChanger;
import turtlelab.common.client.RemoteMember;
import turtlelab.common.client.RetryLoop;
import turtlelab.common.discovery.RegistryException;
import turtlelab.common.membership.join.JoinResult.Kind;
import turtlelab.common.membership.join.JoinResult.Refused;

/**
 * The restart of a node that has data. It may still be a member, have been removed, or have a new
 * address, which is then updated in the cluster and the member source.
 */
record Rejoin(GatewayCluster cluster, MemberSource source, JoinRequest request, Clock clock, JoinJournal journal) {

    JoinResult rejoin() throws IOException, GatewayException, InterruptedException {
        var node = request.node();
        var members = cluster.members();
        var self = find(members, node);
        if (self.isEmpty()) {
            if (node.storedId().isPresent()) {
                var message = ("this node was removed from the cluster: %x is no longer a member."
                                + " To join again, clear its data dir first")
                        .formatted(node.storedId().get());
                return new Refused(Kind.USAGE, message);
            }
            journal.warn("no member has this node's name or URLs; using its data dir");
            return new JoinResult.Resume();
        }
        var member = self.get();
        if (!member.peerUrls().equals(node.peerUrls())) {
            return move(member);
        }
        journal.note("a member already, with data: nothing to change");
        return joined(members, member);
    }

    private static Optional<RemoteMember> find(List<RemoteMember> members, JoinRequest.LocalNode node) {
        if (node.storedId().isPresent()) {
            return members.stream()
                    .filter(it -> it.id() == node.storedId().get())
                    .findFirst();
        }
        return members.stream()
                .filter(it -> it.peerUrls().equals(node.peerUrls()))
                .findFirst()
                .or(() -> members.stream()
                        .filter(it -> it.name().equals(node.name()))
                        .findFirst());
    }

    /** Updates the member's peer URLs; its ID stays that of the data directory. */
    private JoinResult move(RemoteMember member) throws IOException, GatewayException, InterruptedException {
        var urls = request.node().peerUrls();
        boolean dry = request.options().dryRun();
        journal.note("%s has moved from %s to %s: %s its entry"
                .formatted(
                        member.displayName(),
                        String.join(",", member.peerUrls()),
                        String.join(",", urls),
                        dry ? "would update" : "updating"));
        if (dry) {
            var moved = moved(member, urls);
            var others = cluster.members().stream().map(it -> it.equals(member) ? moved : it);
            return joined(others.toList(), moved);
        }
        var members = new MembershipChanger(cluster, RetryLoop.ofTransientErrors(clock)).update(member.id(), urls);
        try {
            source.register(member.hex(), request.node().entry());
        } catch (IOException e) {
            journal.warn("%s still has the old URLs: %s".formatted(source.description(), IoErrors.describe(e)));
        } catch (RegistryException e) {
            journal.warn("%s still has the old URLs: %s".formatted(source.description(), e.getMessage()));
        }
        return joined(members.isEmpty() ? cluster.members() : members, member);
    }

    private static RemoteMember moved(RemoteMember member, List<String> urls) {
        return new RemoteMember(member.id(), member.name(), urls, member.clientUrls(), member.learner());
    }

    private JoinResult joined(List<RemoteMember> members, RemoteMember member) {
        return new JoinResult.Join(
                member.id(),
                request.node().peerUrls(),
                Joiner.initialCluster(members, member.id(), request.node()),
                member.learner());
    }
}
