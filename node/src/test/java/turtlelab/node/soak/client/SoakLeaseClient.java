package turtlelab.node.soak.client;

import com.google.protobuf.ByteString;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;
import java.util.regex.Pattern;
import turtlelab.api.LeaseGrantRequest;
import turtlelab.api.LeaseRevokeRequest;
import turtlelab.api.PutRequest;
import turtlelab.node.soak.cluster.MemberDump;
import turtlelab.node.soak.cluster.SoakCluster;

/**
 * A client that holds leases with one key each: it renews some, revokes some and abandons some. Not
 * thread-safe.
 */
final class SoakLeaseClient implements SoakClient {
    private static final int MAX_LEASES = 6;
    private static final int LONG_SECONDS = 120;

    /** Each new leader resets all leases to their full TTL, and leaders change often. */
    private static final long FORGOTTEN_NANOS = TimeUnit.SECONDS.toNanos(60);

    private static final Pattern TTL = Pattern.compile("\"TTL\":\"(\\d+)\"");

    private final SoakCluster soakCluster;
    private final WriteStats writeStats;
    private final RandomGenerator random;
    private final List<Lease> held = new ArrayList<>();
    private final List<Lease> forgotten = new ArrayList<>();

    /**
     * A lease with its key.
     *
     * @param seconds its TTL
     * @param revision at which its key was put
     * @param until the earliest time at which it may expire
     */
    private record Lease(long id, long seconds, long revision, long until) {
        String key() {
            return SoakLeaseClient.key(id);
        }

        Lease until(long nanos) {
            return new Lease(id, seconds, revision, nanos);
        }
    }

    SoakLeaseClient(SoakCluster soakCluster, WriteStats writeStats, RandomGenerator random) {
        this.soakCluster = soakCluster;
        this.writeStats = writeStats;
        this.random = random;
    }

    @Override
    public void act() {
        try {
            if (held.size() < MAX_LEASES) {
                grant();
                return;
            }
            int index = random.nextInt(held.size());
            switch (random.nextInt(6)) {
                case 0 -> release(held.remove(index));
                default -> keepAlive(index);
            }
        } catch (StatusRuntimeException e) {
            writeStats.count(WriteResult.of(e));
        } catch (IOException e) {
            writeStats.count(WriteResult.of(e.toString(), e));
        }
    }

    private void grant() {
        long from = System.nanoTime();
        int seconds = random.nextBoolean() ? LONG_SECONDS : 1 + random.nextInt(3);
        var grant = LeaseGrantRequest.newBuilder().setTTL(seconds).build();
        var lease = soakCluster.any(random).leases().leaseGrant(grant);
        var put = PutRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8(key(lease.getID())))
                .setLease(lease.getID())
                .build();
        var revision = soakCluster.any(random).kv().put(put).getHeader().getRevision();
        writeStats.count(new WriteResult.Done(revision));
        held.add(new Lease(lease.getID(), lease.getTTL(), revision, from + TimeUnit.SECONDS.toNanos(lease.getTTL())));
    }

    private static String key(long lease) {
        return "leased/" + Long.toHexString(lease);
    }

    /** Abandons a lease that expires soon; otherwise revokes it. */
    private void release(Lease lease) {
        if (lease.seconds() < LONG_SECONDS) {
            forgotten.add(lease.until(System.nanoTime() + FORGOTTEN_NANOS));
            return;
        }
        var revoke = LeaseRevokeRequest.newBuilder().setID(lease.id()).build();
        soakCluster.any(random).leases().leaseRevoke(revoke);
    }

    private void keepAlive(int index) throws IOException {
        var lease = held.get(index);
        long from = System.nanoTime();
        var told = TTL.matcher(sendKeepAlive(lease.id()));
        if (told.find() && !told.group(1).equals("0")) {
            long until = from + TimeUnit.SECONDS.toNanos(Long.parseLong(told.group(1)));
            held.set(index, lease.until(Math.max(until, lease.until())));
        } else if (System.nanoTime() - lease.until() > 0) {
            held.remove(index); // it has expired
        }
    }

    private String sendKeepAlive(long id) throws IOException {
        try {
            return soakCluster.any(random).node().v3("/lease/keepalive", "{\"ID\":\"%d\"}".formatted(id));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        }
    }

    @Override
    public List<String> verify(MemberDump common) {
        long now = System.nanoTime();
        var complaints = new ArrayList<String>();
        for (var lease : held) {
            if (now - lease.until() < 0 && !common.keys().containsKey(lease.key())) {
                complaints.add("key %s is gone, %d ms before its lease may end"
                        .formatted(lease.key(), (lease.until() - now) / 1_000_000));
            }
        }
        for (var lease : forgotten) {
            if (now - lease.until() > 0 && common.keys().containsKey(lease.key())) {
                complaints.add("key %s is there a minute after its lease".formatted(lease.key()));
            }
        }
        forgotten.removeIf(lease -> !common.keys().containsKey(lease.key()));
        return complaints;
    }

    @Override
    public void rewind(Restored to) {
        held.removeIf(lease -> lease.revision() > to.revision());
        long later = System.nanoTime() + FORGOTTEN_NANOS;
        forgotten.replaceAll(lease -> lease.until(Math.max(lease.until(), later)));
    }
}
