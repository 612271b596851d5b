package turtlelab.etcdctl.context;

import java.util.List;
import java.util.Optional;

/**
 * A check that runs right before {@code member add}. etcdctl has none; {@code labctl ctl} checks
 * that the cluster keeps its quorum if the new member never starts.
 */
public interface MemberAddGuard {
    /** The flag that skips the check; etcdctl does not have it. */
    String FORCE = "--force";

    /** Allows everything, as etcdctl does. */
    MemberAddGuard NONE = (_, _) -> new Decision(Optional.empty(), Optional.empty());

    /**
     * The result of the check.
     *
     * @param refusal why the member must not be added; empty if it may
     * @param warning a warning to print first
     */
    record Decision(Optional<String> refusal, Optional<String> warning) {}

    /**
     * Looks at the cluster now.
     *
     * @param endpoints client URLs, or {@code host:port} of some members
     */
    Decision beforeAdding(List<String> endpoints, boolean learner) throws InterruptedException;
}
