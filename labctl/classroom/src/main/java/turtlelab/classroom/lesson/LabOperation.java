package turtlelab.classroom.lesson;

import java.util.Locale;

/** An operation on a lab that no command offers, for the setup of an exercise. */
public enum LabOperation {
    /** Sends SIGKILL, without recording a fault. */
    KILL,
    /** Starts a node, without waiting for it. */
    LAUNCH,
    /** Keeps a copy of a running node's data. */
    COPY_DISK,
    /** Kills a node, and puts that copy in place of its data. */
    RESTORE_DISK,
    /** Kills a node, and deletes its data. */
    ERASE_DISK,
    /** Overwrites a key until the quota is exceeded. */
    FILL,
    /** Overwrites a key, to raise the revision. */
    OVERWRITE,
    /** Lets the shop write orders through a node. */
    PLACE_ORDERS,
    /** Writes the acknowledged orders that a node lacks, each with a command. */
    REPLAY_ORDERS,
    /** Lets the shop read its price from a node, and watch it from then on. */
    CACHE_PRICE;

    /** Whether its subject is a key, and not a node. */
    public boolean takesKey() {
        return this == FILL || this == OVERWRITE;
    }

    /** Whether {@code times} may be beside it. */
    public boolean takesCount() {
        return this == OVERWRITE || this == PLACE_ORDERS;
    }

    /** Whether only an incident may use it. */
    public boolean needsShop() {
        return this == PLACE_ORDERS || this == REPLAY_ORDERS || this == CACHE_PRICE;
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
