package turtlelab.classroom.lesson.format;

import java.time.LocalTime;
import java.util.List;
import java.util.Optional;
import turtlelab.classroom.lesson.Agenda;

/** A parser for an agenda's file. */
public final class AgendaParser {
    private static final List<String> KINDS = List.of("lesson", "incident", "talk", "break");
    private static final int MAX_MINUTES = 240;

    private AgendaParser() {}

    /**
     * Parses the text of this file.
     *
     * @throws InvalidLessonException at the first error
     */
    public static Agenda parse(String file, String text) {
        var root = LessonYaml.root(file, text);
        root.allow(List.of("title", "begin", "pack", "items"));
        var begin = root.get("begin")
                .map(it -> matching(it, "([01]?[0-9]|2[0-3]):[0-5][0-9]", "a time such as \"9:00\""))
                .orElse("9:00");
        return new Agenda(
                root.get("title").text(),
                LocalTime.parse(begin.length() == 4 ? "0" + begin : begin),
                root.get("pack")
                        .map(it -> matching(it, Agenda.PACK_NAME, "a pack beside this file, such as course.zip")),
                root.get("items").nonEmptyItems().stream()
                        .map(AgendaParser::item)
                        .toList());
    }

    private static Agenda.Item item(LessonYaml yaml) {
        yaml.allow(List.of("lesson", "incident", "talk", "break", "engine", "minutes", "among"));
        var kinds = KINDS.stream().filter(yaml.keys()::contains).toList();
        if (kinds.size() != 1) {
            throw yaml.error("an item has one of lesson, incident, talk and break");
        }
        var kind = kinds.getFirst();
        if (kind.equals("talk")) {
            yaml.allow(List.of(kind, "minutes"));
            var title = matching(yaml.get(kind), ".{1,100}", "a title of one line and at most 100 characters");
            return new Agenda.Item(
                    kind, title, "", Optional.of(yaml.get("minutes").number(1, MAX_MINUTES)), List.of());
        }
        if (kind.equals("break")) {
            yaml.allow(kinds);
            return new Agenda.Item(kind, "", "", Optional.of(yaml.get(kind).number(1, MAX_MINUTES)), List.of());
        }
        return new Agenda.Item(
                kind,
                matching(yaml.get(kind), RawLesson.FOLDER, "a name"),
                yaml.get("engine")
                        .map(it -> matching(it, "turtled|etcd(@[0-9.]+)?", "turtled, etcd or etcd@VERSION"))
                        .orElse(""),
                yaml.get("minutes").map(it -> it.number(1, MAX_MINUTES)),
                among(yaml, kind));
    }

    private static List<String> among(LessonYaml item, String kind) {
        var names = item.get("among");
        if (names.isPresent()
                && !(kind.equals("incident") && item.get(kind).text().equals(Agenda.RANDOM))) {
            throw names.error("'among' belongs to `incident: random`: remove it");
        }
        return names.items().stream()
                .map(it -> matching(it, RawLesson.FOLDER, "a name"))
                .toList();
    }

    private static String matching(LessonYaml yaml, String pattern, String expected) {
        if (!yaml.text().matches(pattern)) {
            throw yaml.error("'%s' is not %s".formatted(yaml.text(), expected));
        }
        return yaml.text();
    }
}
