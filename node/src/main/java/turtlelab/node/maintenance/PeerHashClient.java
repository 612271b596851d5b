package turtlelab.node.maintenance;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import turtlelab.node.state.KvHash;
import turtlelab.node.state.MemberTable.MemberInfo;

/** A client for other members' KV hashes. Its futures complete within seconds. */
public interface PeerHashClient {
    /** The member's hash up to a revision; empty if it does not respond or has none. */
    CompletableFuture<Optional<KvHash.Hashed>> kvHash(MemberInfo member, long revision);
}
