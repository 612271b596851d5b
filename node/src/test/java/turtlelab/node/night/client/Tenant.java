package turtlelab.node.night.client;

import com.google.protobuf.ByteString;
import io.etcd.jetcd.api.LeaseGrantRequest;
import io.etcd.jetcd.api.LeaseRevokeRequest;
import io.etcd.jetcd.api.PutRequest;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;
import java.util.regex.Pattern;
import turtlelab.node.night.cluster.Portrait;
import turtlelab.node.night.cluster.Turtles;

/**
 * A client that holds leases with one key each: it renews some, revokes some and abandons some. Not thread-safe.
 */
final class Tenant implements Client {
    private static final int MOST = 6;
    private static final int LONG_SECONDS = 120;

    /**
 * Each new leader resets all leases to their full TTL, and leaders change often.
 */
    private static final long FORGOTTEN_NANOS = TimeUnit.SECONDS.toNanos(60);

    private static final Pattern TTL = Pattern.compile("\"TTL\":\"(\\d+)\"");

    private final Turtles turtles;
    private final Ledger ledger;
    private final RandomGenerator chance;
    private final List<Lease> held = new ArrayList<>();
    private final List<Lease> forgotten = new ArrayList<>();

    /**
 * A lease with its key.
 * @param seconds its TTL
 * @param revision at which its key was put
 * @param until the earliest time at which it may expire
 */
    private record Lease(long id, long seconds, long revision, long until) {
        String key() {
            return Tenant.key(id);
        }

        Lease until(long nanos) {
            return new Lease(id, seconds, revision, nanos);
        }
    }

    Tenant(Turtles turtles, Ledger ledger, RandomGenerator chance) {
        this.turtles = turtles;
        this.ledger = ledger;
        this.chance = chance;
    }

    @Override
    public void act() {
        try {
            if (held.size() < MOST) {
                rent();
                return;
            }
            int place = chance.nextInt(held.size());
            switch (chance.nextInt(6)) {
                case 0 -> leave(held.remove(place));
                default -> keepAlive(place);
            }
        } catch (StatusRuntimeException e) {
            ledger.note(Answer.of(e));
        } catch (IOException e) {
            ledger.note(Answer.of(e.toString(), e));
        }
    }

    private void rent() {
        long from = System.nanoTime();
        int seconds = chance.nextBoolean() ? LONG_SECONDS : 1 + chance.nextInt(3);
        var grant = LeaseGrantRequest.newBuilder().setTTL(seconds).build();
        var lease = turtles.any(chance).leases().leaseGrant(grant);
        var put =
                PutRequest.newBuilder()
                        .setKey(ByteString.copyFromUtf8(key(lease.getID())))
                        .setLease(lease.getID())
                        .build();
        var revision = turtles.any(chance).kv().put(put).getHeader().getRevision();
        ledger.note(new Answer.Done(revision));
        held.add(
                new Lease(
                        lease.getID(),
                        lease.getTTL(),
                        revision,
                        from + TimeUnit.SECONDS.toNanos(lease.getTTL())));
    }

    private static String key(long lease) {
        return "leased/" + Long.toHexString(lease);
    }

    /**
 * Abandons a lease that expires soon; otherwise revokes it.
 */
    private void leave(Lease lease) {
        if (lease.seconds() < LONG_SECONDS) {
            forgotten.add(lease.until(System.nanoTime() + FORGOTTEN_NANOS));
            return;
        }
        var revoke = LeaseRevokeRequest.newBuilder().setID(lease.id()).build();
        turtles.any(chance).leases().leaseRevoke(revoke);
    }

    private void keepAlive(int place) throws IOException {
        var lease = held.get(place);
        long from = System.nanoTime();
        var told = TTL.matcher(askToKeep(lease.id()));
        if (told.find() && !told.group(1).equals("0")) {
            long until = from + TimeUnit.SECONDS.toNanos(Long.parseLong(told.group(1)));
            held.set(place, lease.until(Math.max(until, lease.until())));
        } else if (System.nanoTime() - lease.until() > 0) {
            held.remove(place); // it has expired
        }
    }

    private String askToKeep(long id) throws IOException {
        try {
            return turtles.any(chance)
                    .node()
                    .v3("/lease/keepalive", "{\"ID\":\"%d\"}".formatted(id));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        }
    }

    @Override
    public List<String> judge(Portrait common) {
        long now = System.nanoTime();
        var complaints = new ArrayList<String>();
        for (var lease : held) {
            if (now - lease.until() < 0 && !common.keys().containsKey(lease.key())) {
                complaints.add(
                        "key %s is gone, %d ms before its lease may end"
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
