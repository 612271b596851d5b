package turtlelab.classroom.lesson.check;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A pattern that captures a value, such as a lease ID, from a command's output.
 *
 * @param ran arguments that identify the command
 * @param output the surrounding text, with <code>{}</code> for the value; before it, three dots
 *     match any text
 */
public record CapturePattern(String ran, String output) implements ValueCapture {
    /** Marks the captured value. */
    public static final String MARKER = "{}";

    @Override
    public Optional<String> from(List<LessonObservation> history) {
        return history.reversed().stream()
                .map(LessonObservation::call)
                .filter(command -> command.has(ran))
                .flatMap(command -> in(command.unwrapped()).stream())
                .findFirst();
    }

    private Optional<String> in(String printed) {
        int gap = output.indexOf(MARKER);
        var before = Stream.of(output.substring(0, gap).split("\\.\\.\\.", -1))
                .map(part -> "(?>.*?" + Pattern.quote(part) + ")")
                .collect(Collectors.joining());
        var after = Pattern.quote(output.substring(gap + MARKER.length()));
        var found = Pattern.compile(before + "([^\\s,;]*[^\\s,;.:])" + after).matcher(printed);
        return found.lookingAt() ? Optional.of(found.group(1)) : Optional.empty();
    }
}
