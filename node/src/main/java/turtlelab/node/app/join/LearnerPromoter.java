package turtlelab.node.app.join;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import turtlelab.common.base.Clock;
import turtlelab.node.base.MemberId;
import turtlelab.node.member.MemberService;
import turtlelab.node.replica.Replica;

/**
 * A task that requests this learner's promotion, the second half of a one-step join. The leader
 * refuses until the learner has caught up, so frequent retries are harmless. After a timeout it
 * gives up, and an operator must promote the member.
 */
public final class LearnerPromoter implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(LearnerPromoter.class);
    private static final Duration RETRY_INTERVAL = Duration.ofMillis(200);
    private static final Duration TIMEOUT = Duration.ofMinutes(10);
    private static final int REQUEST_TIMEOUT_SECONDS = 15;

    private final MemberService members;
    private final MemberId self;
    private final CountDownLatch closed = new CountDownLatch(1);

    private LearnerPromoter(MemberService members, MemberId self) {
        this.members = members;
        this.self = self;
    }

    /** Starts requesting promotion on its own thread, until this member is a voter. */
    public static LearnerPromoter start(Replica replica, MemberService members) {
        var promoter = new LearnerPromoter(members, replica.self());
        Thread.ofVirtual().name("promoter").start(promoter::run);
        return promoter;
    }

    private void run() {
        var begin = Clock.SYSTEM.nanos();
        try {
            while (!isVoter()) {
                if (Clock.SYSTEM.since(begin).compareTo(TIMEOUT) >= 0) {
                    LOG.warn("still a learner after {}: promote {} manually", TIMEOUT, self);
                    return;
                }
                requestPromotion();
                if (closed.await(RETRY_INTERVAL.toMillis(), TimeUnit.MILLISECONDS)) {
                    return;
                }
            }
            LOG.info("{} is a voting member", self);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    /** An empty member list means that nothing has been replicated yet, not that it is a voter. */
    private boolean isVoter() {
        return members.list().find(self).filter(member -> !member.learner()).isPresent();
    }

    private void requestPromotion() throws InterruptedException {
        if (members.list().find(self).isEmpty() || members.leader().isEmpty()) {
            return;
        }
        try {
            members.promote(self).get(REQUEST_TIMEOUT_SECONDS, TimeUnit.SECONDS);
        } catch (ExecutionException | TimeoutException e) {
            LOG.debug("not promoted yet", e);
        }
    }

    @Override
    public void close() {
        closed.countDown();
    }
}
