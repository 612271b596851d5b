package turtlelab.node.discovery;

import java.util.List;
import java.util.Optional;
import turtlelab.node.base.ClusterId;
import turtlelab.node.base.HttpUrl;
import turtlelab.node.base.MemberId;
import turtlelab.node.state.MemberTable.MemberInfo;

/** A client that fetches cluster information from peers that may already be running. */
public interface RemoteCluster {
    /** A client that contacts no peer. */
    RemoteCluster NONE = new RemoteCluster() {
        @Override
        public Optional<ClusterInfo> fetchFirst(List<HttpUrl> peers) {
            return Optional.empty();
        }

        @Override
        public List<ClusterInfo> fetchAll(List<HttpUrl> peers) {
            return List.of();
        }
    };

    /**
     * Returns the first response, if any. A peer that accepts the connection gets about eight
     * seconds, since it may just be busy.
     */
    Optional<ClusterInfo> fetchFirst(List<HttpUrl> peers);

    /** Returns all responses, with the same timeout. */
    List<ClusterInfo> fetchAll(List<HttpUrl> peers);

    /** A cluster as one of its members sees it. */
    record ClusterInfo(ClusterId cluster, List<MemberInfo> members) {
        /** Whether the member has ever started, as shown by its published client URLs. */
        boolean hasStarted(MemberId id) {
            return members.stream()
                    .anyMatch(it -> it.id().equals(id) && !it.clientUrls().isEmpty());
        }
    }
}
