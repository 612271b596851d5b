package turtlelab.classroom.lesson.check;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A word that a command prints, such as the ID of a lease.
 *
 * @param ran words of that command
 * @param said the text around the word, which stands where <code>{}</code> does; before that, three
 *     dots stand for any text
 */
public record Learned(String ran, String said) {
    /** The place of the word. */
    public static final String GAP = "{}";

    /** The word, as the latest such command has printed it. */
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
