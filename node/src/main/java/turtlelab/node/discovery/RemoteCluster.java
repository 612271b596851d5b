package turtlelab.node.discovery;

import java.util.List;
import java.util.Optional;
import turtlelab.node.base.ClusterId;
import turtlelab.node.base.HttpUrl;
import turtlelab.node.base.MemberId;
import turtlelab.node.state.MemberTable.MemberInfo;

/** The port to members that may already run: what they say about the cluster. */
public interface RemoteCluster {
    /** For who makes a cluster without asking anybody. */
    RemoteCluster NOBODY =
            new RemoteCluster() {
                @Override
                public Optional<Picture> ask(List<HttpUrl> peers) {
                    return Optional.empty();
                }

                @Override
                public List<Picture> askAll(List<HttpUrl> peers) {
                    return List.of();
                }
            };

    /**
     * The answer of the first that gives one; empty when none does. Who listens is given about
     * eight seconds, since a busy member is not a dead one.
     */
    Optional<Picture> ask(List<HttpUrl> peers);

    /** The answers of all that give one, with the same patience. */
    List<Picture> askAll(List<HttpUrl> peers);

    /** A cluster as one of its members sees it. */
    record Picture(ClusterId cluster, List<MemberInfo> members) {
        /** Whether this member has ever started: then it has told where it serves clients. */
        boolean hasSeenRun(MemberId id) {
            return members.stream()
                    .anyMatch(it -> it.id().equals(id) && !it.clientUrls().isEmpty());
        }
    }
}
