package turtlelab.node.consensus.wal;

/**
 * The validation rules of WAL recovery, one per method, so that the simulator's mutation tests can
 * override each one. Production always uses {@link #STRICT}.
 */
public class WalRules {
    public static final WalRules STRICT = new WalRules();

    /** A payload is accepted only if its checksum is valid. */
    public boolean accepts(boolean checksumValid) {
        return checksumValid;
    }

    /** Damage other than a torn write is rejected, never truncated: the data was acknowledged. */
    public boolean rejects(String damage) {
        return true;
    }
}
