package turtlelab.classroom.lesson.check;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A pattern that captures a value, such as a lease ID, from a command's output.
 * @param ran arguments that identify the command
 * @param said the surrounding text, with <code>{}</code> for the value; before it, three dots match any text
 */
public record Learned(String ran, String said) {
    /**
 * Marks the captured value.
 */
    public static final String GAP = "{}";

    /**
 * Returns the value from the latest matching command.
 */
    Optional<String> from(List<Moment> history) {
        return history.reversed().stream()
                .map(Moment::call)
                .filter(call -> call.has(ran))
                .flatMap(call -> in(call.unwrapped()).stream())
                .findFirst();
    }

    private Optional<String> in(String printed) {
        int gap = said.indexOf(GAP);
        var before =
                Stream.of(said.substring(0, gap).split("\\.\\.\\.", -1))
                        .map(part -> "(?>.*?" + Pattern.quote(part) + ")")
                        .collect(Collectors.joining());
        var behind = Pattern.quote(said.substring(gap + GAP.length()));
        var found = Pattern.compile(before + "([^\\s,;]*[^\\s,;.:])" + behind).matcher(printed);
        return found.lookingAt() ? Optional.of(found.group(1)) : Optional.empty();
    }
}
