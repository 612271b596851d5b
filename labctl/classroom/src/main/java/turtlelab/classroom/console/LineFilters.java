package turtlelab.classroom.console;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.io.BaseEncoding;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.StringTokenizer;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import turtlelab.classroom.command.ParsedCommand;
import turtlelab.classroom.command.RefusedLineException;
import turtlelab.common.base.Clock;

/** The command box's head, tail, wc and base64. */
final class LineFilters {
    private LineFilters() {}

    /** The filter of a checked command, which writes to the next sink. */
    static LineSink of(ParsedCommand command, LineSink next) {
        return switch (command.name()) {
            case "box grep" -> new GrepFilter(command, next, Clock.SYSTEM);
            case "box base64" -> new Base64Decoder(next);
            case "box head" -> new Head(new AtomicInteger(count(command, "n", 10)), next);
            case "box tail" -> new Tail(count(command, "n", 10), new ArrayDeque<>(), next);
            default -> new WordCount(command.flags().keySet(), next);
        };
    }

    static int count(ParsedCommand command, String flag, int otherwise) {
        var text = command.flag(flag).orElse(String.valueOf(otherwise));
        if (!text.matches("[0-9]{1,5}")) {
            throw new RefusedLineException("-%s takes a number of lines below 100000 here".formatted(flag));
        }
        return Integer.parseInt(text);
    }

    private record Head(AtomicInteger left, LineSink next) implements LineSink {
        @Override
        public void accept(String line) {
            if (left.getAndDecrement() > 0) {
                next.accept(line);
            }
        }

        @Override
        public boolean finish() {
            return next.finish();
        }
    }

    private record Base64Decoder(LineSink next) implements LineSink {
        @Override
        public void accept(String line) {
            if (!BaseEncoding.base64().canDecode(line.strip())) {
                throw new RefusedLineException("base64: invalid input");
            }
            new String(BaseEncoding.base64().decode(line.strip()), UTF_8)
                    .lines()
                    .forEach(next::accept);
        }

        @Override
        public boolean finish() {
            return next.finish();
        }
    }

    private record Tail(int count, Deque<String> last, LineSink next) implements LineSink {
        @Override
        public void accept(String line) {
            last.add(line);
            if (last.size() > count) {
                last.remove();
            }
        }

        @Override
        public boolean finish() {
            last.forEach(next::accept);
            return next.finish();
        }
    }

    private static final class WordCount implements LineSink {
        private final Map<String, Long> counts = new LinkedHashMap<>();
        private final LineSink next;

        WordCount(Set<String> flags, LineSink next) {
            this.next = next;
            Stream.of("l", "w", "c")
                    .filter(it -> flags.isEmpty() || flags.contains(it))
                    .forEach(it -> counts.put(it, 0L));
        }

        @Override
        public void accept(String line) {
            counts.computeIfPresent("l", (_, sum) -> sum + 1);
            counts.computeIfPresent("w", (_, sum) -> sum + new StringTokenizer(line).countTokens());
            counts.computeIfPresent("c", (_, sum) -> sum + line.getBytes(UTF_8).length + 1);
        }

        @Override
        public boolean finish() {
            next.accept(counts.values().stream().map(String::valueOf).collect(Collectors.joining(" ")));
            return next.finish();
        }
    }
}
