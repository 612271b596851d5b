package turtlelab.node.lease;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import turtlelab.node.base.MemberId;
import turtlelab.node.replica.LocalReplica;
import turtlelab.node.sim.check.VirtualScheduler;
import turtlelab.node.state.MemberTable.MemberInfo;

/** The lessors of a simulated cluster and the calls between them, in virtual time. */
public final class SimulatedLessors implements LeaseForwarder {
    private final Map<MemberId, Lessor> lessors = new HashMap<>();
    private final VirtualScheduler scheduler;
    private Duration linkDelay = Duration.ZERO;

    public SimulatedLessors(VirtualScheduler scheduler) {
        this.scheduler = scheduler;
    }

    /** Starts the lessor of a member. */
    public void add(LocalReplica replica, Duration electionTimeout) {
        var lessor = new Lessor(
                replica,
                this,
                new Lessor.Options(scheduler, new SplittableRandom(1), electionTimeout, replica.requestTimeout()));
        replica.onRoleChange(lessor::roleChanged);
        lessors.put(replica.self(), lessor);
        tick(lessor);
    }

    public Lessor of(MemberId member) {
        return Objects.requireNonNull(lessors.get(member));
    }

    public void setLinkDelay(Duration delay) {
        linkDelay = delay;
    }

    @Override
    public CompletableFuture<Optional<List<LeaseResult>>> keepAlive(MemberInfo leader, List<Long> leases) {
        return delayed(leases).thenCompose(of(leader.id())::keepAliveAsLeader).thenCompose(this::delayed);
    }

    @Override
    public CompletableFuture<Optional<List<LeaseResult>>> timeToLive(MemberInfo leader, TimeToLiveRequest request) {
        return delayed(request).thenCompose(of(leader.id())::timeToLiveAsLeader).thenCompose(this::delayed);
    }

    private <T> CompletableFuture<T> delayed(T message) {
        var arrival = new CompletableFuture<T>();
        scheduler.after(linkDelay.toNanos(), () -> arrival.complete(message));
        return arrival;
    }

    private void tick(Lessor lessor) {
        lessor.tick();
        scheduler.after(100 * VirtualScheduler.MILLI, () -> tick(lessor));
    }
}
