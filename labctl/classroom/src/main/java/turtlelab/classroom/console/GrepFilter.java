package turtlelab.classroom.console;

import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import java.time.Duration;
import java.util.Set;
import java.util.stream.Collectors;
import turtlelab.classroom.command.ParsedCommand;
import turtlelab.classroom.command.RefusedLineException;
import turtlelab.common.base.Clock;

/** The command box's grep. In a shared server it needs RE2, which never backtracks, and a time budget. */
final class GrepFilter implements LineSink {
    private static final int MAX_PATTERN_LENGTH = 200;
    private static final int MAX_REPETITIONS = 100;
    private static final Duration BUDGET = Duration.ofSeconds(5);
    private static final int CHARACTERS_PER_CHECK = 256;

    private final Set<String> flags;
    private final Pattern pattern;
    private final int linesAfter;
    private final LineSink next;
    private final Clock clock;
    private Duration spent = Duration.ZERO;
    private int number;
    private int matches;
    private int shownUntil;

    GrepFilter(ParsedCommand command, LineSink next, Clock clock) {
        this.flags = command.flags().keySet();
        this.next = next;
        this.clock = clock;
        linesAfter = LineFilters.count(command, "A", 0);
        if (flags.contains("e") != command.operands().isEmpty()) {
            throw new RefusedLineException("write `grep PATTERN`, or `-e PATTERN` for each of several after a pipe");
        }
        var patterns = command.flags()
                .getOrDefault("e", command.operands().stream().limit(1).toList());
        pattern = compile(patterns.stream().map(this::toExtended).collect(Collectors.joining("|")));
    }

    /** Without -E, the operators of an extended pattern need a backslash, and are text without one. */
    private String toExtended(String text) {
        if (flags.contains("F")) {
            return Pattern.quote(text);
        }
        var extended = new StringBuilder();
        for (var part = Pattern.compile("(?s)\\\\?.").matcher(text); part.find(); ) {
            var sign = part.group();
            if (flags.contains("E") || !sign.matches("\\\\?[|+?(){}]")) {
                extended.append(sign);
            } else {
                extended.append(sign.length() == 1 ? "\\" + sign : sign.substring(1));
            }
        }
        return extended.toString();
    }

    /** RE2 writes counted repetitions out, so nested ones would fill the heap. */
    private Pattern compile(String text) {
        double repetitions = 1;
        for (var count = Pattern.compile("([0-9]+),?\\}").matcher(text); count.find(); ) {
            repetitions *= Math.max(1, Double.parseDouble(count.group(1)));
        }
        if (text.length() > MAX_PATTERN_LENGTH || repetitions > MAX_REPETITIONS) {
            throw new RefusedLineException("the pattern is too large: use a shorter one, with fewer repetitions");
        }
        try {
            return Pattern.compile(text, flags.contains("i") ? Pattern.CASE_INSENSITIVE : 0);
        } catch (PatternSyntaxException e) {
            throw new RefusedLineException("grep: " + e.getMessage(), e);
        }
    }

    @Override
    public void accept(String line) {
        long began = clock.nanos();
        var matcher = pattern.matcher(new TimedLine(line, began));
        number++;
        var prefix = flags.contains("n") ? number + ":" : "";
        if (matcher.find() != flags.contains("v")) {
            matches++;
            shownUntil = number + linesAfter;
        }
        if (number <= shownUntil && !flags.contains("c")) {
            if (flags.contains("o")) {
                for (matcher.reset(); matcher.find(); ) {
                    if (matcher.end() > matcher.start()) {
                        next.accept(prefix + matcher.group());
                    }
                }
            } else {
                next.accept(prefix + line);
            }
        }
        spent = spent.plus(clock.since(began));
    }

    @Override
    public boolean finish() {
        if (flags.contains("c")) {
            next.accept(String.valueOf(matches));
        }
        return next.finish() && matches > 0;
    }

    /** A line that stops the matcher which reads it once the budget is spent. */
    private final class TimedLine implements CharSequence {
        private final String line;
        private final long began;

        TimedLine(String line, long began) {
            this.line = line;
            this.began = began;
        }

        @Override
        public char charAt(int index) {
            if (index % CHARACTERS_PER_CHECK == 0
                    && spent.plus(clock.since(began)).compareTo(BUDGET) > 0) {
                throw new RefusedLineException("grep has computed for %d s, and is cancelled: use a simpler pattern"
                        .formatted(BUDGET.toSeconds()));
            }
            return line.charAt(index);
        }

        @Override
        public int length() {
            return line.length();
        }

        @Override
        public CharSequence subSequence(int start, int end) {
            return line.substring(start, end);
        }

        @Override
        public String toString() {
            return line;
        }
    }
}
