package turtlelab.system.transcript;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The fenced {@code console} blocks of one page of the manual. A line {@code $ COMMAND} is run
 * together with its continuation lines, which follow a trailing {@code \} or begin with {@code >}.
 * The lines below it are the expected output.
 *
 * @param name its path in the project
 */
record ManualPage(String name, List<Exchange> exchanges) {

    private static final Pattern FENCE = Pattern.compile("( *)(`{3,}|~{3,}) *([^ `]*).*");
    private static final Pattern NEEDS = Pattern.compile(" *<!-- needs (\\S+) --> *");
    private static final String PROMPT = "$ ";

    /**
     * One command and its expected output.
     *
     * @param line its line number
     * @param requirement its block's host requirement
     */
    record Exchange(int line, Optional<BlockRequirement> requirement, String command, List<String> expected) {}

    /**
     * Parses a page.
     *
     * @throws IllegalArgumentException naming an invalid line
     */
    static ManualPage of(String name, String text) {
        var lines = text.lines().toList();
        var exchanges = new ArrayList<Exchange>();
        for (int i = 0; i < lines.size(); i++) {
            var fence = FENCE.matcher(lines.get(i));
            if (fence.matches()) {
                int end = end(lines, i + 1, fence.group(2));
                if (fence.group(3).equals("console")) {
                    var requirement = i == 0 ? Optional.<BlockRequirement>empty() : requirement(lines.get(i - 1));
                    var margin = fence.group(1).length();
                    var session = new Session(name, i + 2, requirement);
                    lines.subList(i + 1, end).forEach(line -> session.take(line, margin));
                    exchanges.addAll(session.exchanges());
                }
                i = end;
            }
        }
        return new ManualPage(name, List.copyOf(exchanges));
    }

    String locationOf(Exchange exchange) {
        return "%s:%d: $ %s".formatted(name, exchange.line(), exchange.command());
    }

    private static int end(List<String> lines, int from, String fence) {
        int end = from;
        while (end < lines.size() && !lines.get(end).strip().equals(fence)) end++;
        return end;
    }

    private static Optional<BlockRequirement> requirement(String before) {
        var needs = NEEDS.matcher(before);
        return needs.matches() ? Optional.of(BlockRequirement.of(needs.group(1))) : Optional.empty();
    }

    /** A block that is read line by line. */
    private static final class Session {

        private final String page;
        private final Optional<BlockRequirement> requirement;
        private final List<Exchange> done = new ArrayList<>();
        private final List<String> command = new ArrayList<>();
        private final List<String> expected = new ArrayList<>();
        private int next;
        private int begun;

        Session(String page, int first, Optional<BlockRequirement> requirement) {
            this.page = page;
            this.next = first;
            this.requirement = requirement;
        }

        void take(String indented, int margin) {
            var line = indented.replaceFirst("^ {0," + margin + "}", "");
            if (line.startsWith(PROMPT)) {
                close();
                begun = next;
                command.add(line.substring(PROMPT.length()));
            } else if (command.isEmpty()) {
                throw new IllegalArgumentException("%s:%d: no command is above this: %s".formatted(page, next, line));
            } else if (continues(line)) {
                command.add(line.replaceFirst("^> ?", ""));
            } else {
                expected.add(line);
            }
            next++;
        }

        private boolean continues(String line) {
            return expected.isEmpty() && (command.getLast().endsWith("\\") || line.startsWith(">"));
        }

        private void close() {
            if (!command.isEmpty()) {
                var typed = String.join("\n", command);
                done.add(new Exchange(begun, requirement, typed, List.copyOf(expected)));
            }
            command.clear();
            expected.clear();
        }

        List<Exchange> exchanges() {
            close();
            return done;
        }
    }
}
