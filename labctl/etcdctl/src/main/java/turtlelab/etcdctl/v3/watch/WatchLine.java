package turtlelab.etcdctl.v3.watch;

import com.google.protobuf.ByteString;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import turtlelab.etcdctl.flag.CtlException;
import turtlelab.etcdctl.flag.ParsedFlags;
import turtlelab.etcdctl.v3.CtlErrors;
import turtlelab.etcdctl.v3.CtlKeyRange;

/**
 * A parsed {@code watch} command line.
 *
 * @param keys a key and an optional range end
 * @param command run for each event; empty for none
 */
record WatchLine(List<String> keys, ParsedFlags flags, List<String> command) {

    private static final String KEY = "ETCDCTL_WATCH_KEY";
    private static final String END = "ETCDCTL_WATCH_RANGE_END";
    private static final String BAD_NUMBER = "bad number of arguments";

    /** Thrown for a line without a valid key range. */
    static final class InvalidWatchException extends Exception {
        private static final long serialVersionUID = 1;

        InvalidWatchException(String text) {
            super(text);
        }
    }

    /**
     * Parses a line.
     *
     * @param flags the flags and arguments before the separator
     * @param rest the separator and what follows it; empty without one
     * @throws CtlException if arguments are missing or conflict with the environment
     */
    static WatchLine of(ParsedFlags flags, List<String> rest, Map<String, String> environment) {
        if (rest.size() == 1) {
            throw CtlErrors.badArguments(BAD_NUMBER + " (found separator --, but no commands)");
        }
        var keys = new ArrayList<>(keysOf(environment));
        if (!keys.isEmpty() && !flags.args().isEmpty()) {
            throw CtlErrors.badArguments(BAD_NUMBER + " (found conflicting environment key)");
        }
        keys.addAll(flags.args());
        return new WatchLine(List.copyOf(keys), flags, rest.isEmpty() ? rest : rest.subList(1, rest.size()));
    }

    /** The key and the end of the range that the environment names. */
    static List<String> keysOf(Map<String, String> environment) {
        var key = environment.getOrDefault(KEY, "");
        var end = environment.getOrDefault(END, "");
        if (key.isEmpty() && !end.isEmpty()) {
            throw CtlErrors.badArguments("%s is empty but got %s=\"%s\"".formatted(KEY, END, end));
        }
        if (key.isEmpty()) {
            return List.of();
        }
        return end.isEmpty() ? List.of(key) : List.of(key, end);
    }

    /**
     * Returns the watch options.
     *
     * @throws InvalidWatchException if they are invalid, which does not end an interactive session
     */
    WatchOptions options() throws InvalidWatchException {
        return new WatchOptions(range(), flags.number("rev", 0), flags.isOn("prev-kv"), flags.isOn("progress-notify"));
    }

    private CtlKeyRange range() throws InvalidWatchException {
        if (keys.isEmpty()) {
            throw new InvalidWatchException(BAD_NUMBER);
        }
        boolean isPrefix = flags.isOn("prefix");
        boolean isFrom = flags.isOn("from-key");
        boolean hasEnd = keys.size() == 2;
        if (hasEnd && isPrefix) {
            throw new InvalidWatchException("`range_end` and `--prefix` are mutually exclusive");
        }
        if (isFrom && (hasEnd || isPrefix)) {
            throw new InvalidWatchException(
                    "`--from-key` excludes %s".formatted(hasEnd ? "`range_end`" : "`--prefix`"));
        }
        var key = ByteString.copyFromUtf8(keys.getFirst());
        if (isPrefix) return CtlKeyRange.prefix(key);
        if (isFrom) return CtlKeyRange.from(key);
        return new CtlKeyRange(key, hasEnd ? ByteString.copyFromUtf8(keys.get(1)) : ByteString.EMPTY);
    }
}
