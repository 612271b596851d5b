package turtlelab.checker.client;

import java.time.Duration;

/**
 * A stream of equal watches.
 *
 * @param key a key, or a prefix if it is empty or ends in a slash
 * @param length after which the stream is closed
 */
public record WatchSpec(String key, long revision, Mode mode, Duration length) {

    /** How the stream is used. */
    public enum Mode {
        PLAIN(1),
        /** Progress is requested after each of the first responses. */
        PROGRESS(1),
        /**
         * Many watches and a small flow-control window, so that a slow reader stalls the server.
         */
        CONGESTED(64);

        private final int watches;

        Mode(int watches) {
            this.watches = watches;
        }

        public int watches() {
            return watches;
        }
    }
}
