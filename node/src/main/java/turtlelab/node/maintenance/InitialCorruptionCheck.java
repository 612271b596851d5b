package turtlelab.node.maintenance;

import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import turtlelab.node.base.MemberId;
import turtlelab.node.replica.Replica;
import turtlelab.node.state.KvHash;
import turtlelab.node.state.KvHash.Hashed;

/**
 * The comparison of the whole key space before a member starts, enabled by etcd's flag. The checks
 * that run by default are in {@link turtlelab.node.maintenance.corruption}.
 */
public final class InitialCorruptionCheck {
    private static final Logger LOG = LoggerFactory.getLogger(InitialCorruptionCheck.class);
    private static final Duration HASH_TIMEOUT = Duration.ofMinutes(1);

    private InitialCorruptionCheck() {}

    /** The members whose data differs from this one's at its present revision. Waits for them. */
    public static Set<MemberId> differing(Replica replica, PeerHashClient peers) {
        var hashes = new HashMap<MemberId, Hashed>();
        var own = own(replica);
        own.ifPresent(hash -> hashes.putAll(others(replica, peers, hash.revision())));
        var differing = new HashSet<MemberId>();
        hashes.forEach((member, hash) -> {
            if (own.filter(it -> hash.isComparable(it) && hash.sum() != it.sum())
                    .isPresent()) {
                differing.add(member);
            }
        });
        return differing;
    }

    private static Map<MemberId, Hashed> others(Replica replica, PeerHashClient peers, long revision) {
        var futures = new HashMap<MemberId, CompletableFuture<Optional<Hashed>>>();
        for (var member : replica.state().members().list()) {
            if (!member.id().equals(replica.self())) {
                futures.put(member.id(), peers.kvHash(member, revision));
            }
        }
        var hashes = new HashMap<MemberId, Hashed>();
        futures.forEach((id, future) -> future.join().ifPresent(hash -> hashes.put(id, hash)));
        return hashes;
    }

    private static Optional<Hashed> own(Replica replica) {
        var future = replica.maintenance()
                .kvHash(0)
                .<Optional<KvHash>>thenApply(Optional::of)
                .completeOnTimeout(Optional.empty(), HASH_TIMEOUT.toSeconds(), TimeUnit.SECONDS)
                .exceptionally(failure -> {
                    LOG.error("cannot compute the hash of this member's data", failure);
                    return Optional.empty();
                });
        return future.join().flatMap(it -> it instanceof Hashed hashed ? Optional.of(hashed) : Optional.empty());
    }
}
