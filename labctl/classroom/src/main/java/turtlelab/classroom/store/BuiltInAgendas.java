package turtlelab.classroom.store;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import turtlelab.classroom.lesson.Agenda;
import turtlelab.classroom.lesson.format.AgendaParser;

/** The agendas that come with labctl. Their lessons are the course, and all others are electives. */
public final class BuiltInAgendas {
    public static final List<String> NAMES = List.of("half-day", "full-day");

    /** A part of the course, with its lessons in their order. */
    public record Track(String title, List<Agenda.Item> lessons) {}

    private BuiltInAgendas() {}

    /** The file of one of the {@link #NAMES}. */
    public static String read(String name) {
        var path = "/turtlelab/classroom/agenda/" + name + ".yaml";
        try (var file = Objects.requireNonNull(BuiltInAgendas.class.getResourceAsStream(path))) {
            return new String(file.readAllBytes(), UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The half day, and what the full day adds to it. */
    public static List<Track> listTracks() {
        var morning = listLessons("half-day");
        var afternoon = new ArrayList<>(listLessons("full-day"));
        afternoon.removeAll(morning);
        return List.of(new Track("Morning: Raft", morning), new Track("Afternoon: operate etcd", afternoon));
    }

    private static List<Agenda.Item> listLessons(String name) {
        return AgendaParser.parse(name, read(name)).items().stream()
                .filter(it -> it.kind().equals("lesson"))
                .toList();
    }
}
