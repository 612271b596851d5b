package turtlelab.checker.history;

/**
 * A change to a key at one revision, as reported by a watch.
 *
 * @param version 1 for a new key, incremented by each put; 0 for a delete
 */
public record ObservedChange(long revision, String key, String value, long version, long lease) {

    public boolean deletes() {
        return version == 0;
    }

    @Override
    public String toString() {
        return "revision %d %s".formatted(revision, deletes() ? "deletes " + key : "puts " + key + "=" + value);
    }
}
