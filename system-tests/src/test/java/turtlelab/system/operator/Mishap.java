package turtlelab.system.operator;

import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.random.RandomGenerator;

/** The things that people do to a lab. */
enum Mishap {
    ADD_WITH_WRONG_URL,
    ADD_WITHOUT_START,
    REMOVE_MEMBER,
    WIPE_DATA,
    COPY_DATA,
    RESTORE_ONE,
    RESTORE_ALL,
    ENABLE_AUTH,
    FILL_QUOTA,
    FORGET_FAULT,
    KILL_NODE,
    INTERRUPT_ADD,
    INTERRUPT_REPLACE,
    REBOOT,
    DAMAGE_ONE,
    DAMAGE_ALL,
    INVALIDATE_CERTIFICATE,
    CLOSE_PORT,
    MOVE_DATA,
    EDIT_SETTING,
    WIPE_ALL,
    LOSE_DATABASES,
    RAISE_QUOTA_WHEN_FULL,
    CLOSE_CLIENT_PORTS,
    DENY_ACCESS,
    SWAP_TLS_FILES,
    CHANGE_VALUE;

    /** Lower seeds draw only the mishaps up to {@link #EDIT_SETTING}, so that those that once failed stay the same. */
    static final long FIRST_SEED_OF_ALL = 1000;

    /** Draws a mishap. Those with many variants are more likely. */
    static Mishap draw(RandomGenerator random, long seed) {
        var choices = new ArrayList<>(EnumSet.range(ADD_WITH_WRONG_URL, EDIT_SETTING));
        choices.addAll(List.of(DAMAGE_ONE, INVALIDATE_CERTIFICATE, CLOSE_PORT));
        choices.addAll(List.of(EDIT_SETTING, EDIT_SETTING, EDIT_SETTING, EDIT_SETTING));
        if (seed >= FIRST_SEED_OF_ALL) {
            Collections.nCopies(3, EnumSet.range(WIPE_ALL, CHANGE_VALUE)).forEach(choices::addAll);
        }
        return choices.get(random.nextInt(choices.size()));
    }

    /** The IDs of the causes by which a diagnosis can name this mishap. */
    List<String> causes() {
        return switch (this) {
            case ADD_WITH_WRONG_URL, ADD_WITHOUT_START -> List.of("member-unstarted");
            case REMOVE_MEMBER -> List.of("removed");
            // A node that starts empty founds a cluster, or finds its log shorter than the leader remembers.
            case WIPE_DATA -> List.of("data-missing", "foreign-data", "data-damaged");
            case COPY_DATA -> List.of("foreign-data", "data-missing", "data-damaged", "member-name");
            case RESTORE_ONE, RESTORE_ALL -> List.of("foreign-data", "peer-url", "data-damaged", "data-diverged");
            case ENABLE_AUTH, MOVE_DATA -> List.of();
            case FILL_QUOTA, RAISE_QUOTA_WHEN_FULL -> List.of("quota", "stale-alarm");
            case FORGET_FAULT -> List.of("fault");
            case KILL_NODE, REBOOT -> List.of("stopped");
            case INTERRUPT_ADD, INTERRUPT_REPLACE ->
                List.of("learner", "member-unstarted", "removed", "stopped", "unprovisioned", "data-missing");
            // Once a later mishap has started one node, the others only have to join its new cluster.
            case WIPE_ALL -> List.of("data-missing", "stopped");
            case DENY_ACCESS -> List.of("disk-error");
            case DAMAGE_ONE, DAMAGE_ALL, LOSE_DATABASES, CHANGE_VALUE ->
                List.of("data-damaged", "data-missing", "data-diverged");
            case INVALIDATE_CERTIFICATE, SWAP_TLS_FILES -> List.of("certificate");
            case CLOSE_PORT, CLOSE_CLIENT_PORTS -> List.of("port-closed");
            case EDIT_SETTING -> List.of("setting", "peer-url", "member-name");
        };
    }

    boolean needsTls() {
        return this == INVALIDATE_CERTIFICATE || this == SWAP_TLS_FILES;
    }
}
