package turtlelab.classroom.agenda;

import java.io.IOException;
import java.nio.file.Path;
import java.time.LocalTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import turtlelab.classroom.incident.run.IncidentLauncher;
import turtlelab.classroom.lesson.Agenda;
import turtlelab.classroom.lesson.Lesson;
import turtlelab.classroom.lesson.LessonRequirement;
import turtlelab.classroom.lesson.format.AgendaParser;
import turtlelab.classroom.lesson.format.InvalidLessonException;
import turtlelab.classroom.lesson.format.LessonCatalog;
import turtlelab.classroom.lesson.format.LessonCommands;
import turtlelab.classroom.lesson.format.RawLesson;
import turtlelab.classroom.lesson.run.LessonPrograms;
import turtlelab.classroom.room.roster.AgendaRow;
import turtlelab.classroom.room.roster.RoomOffer;
import turtlelab.classroom.store.BuiltInAgendas;
import turtlelab.classroom.store.BuiltInLessons;
import turtlelab.classroom.store.LessonTarget;
import turtlelab.common.base.DecodedText;
import turtlelab.common.base.IoErrors;
import turtlelab.drivers.exec.LabException;
import turtlelab.labctl.lab.EngineChoice;
import turtlelab.labctl.lab.ProgramLocator;

/**
 * An agenda with its lessons and incidents looked up.
 *
 * @param text the agenda's file
 */
public record AgendaPlan(Agenda agenda, String text, Optional<Path> pack, List<Entry> entries) {
    private static final int RANDOM_MINUTES = 30;

    /**
     * One item.
     *
     * @param exercises one, or all that a random incident can be; none for a talk or a break
     * @param source where they come from
     */
    public record Entry(
            LocalTime begin,
            int minutes,
            Agenda.Item item,
            List<RawLesson> exercises,
            LessonCatalog source,
            boolean isOwn) {
        public List<Lesson> lessons() {
            return exercises.stream()
                    .map(it -> it.isIncident() ? it.parseIncident().lesson() : it.parse())
                    .toList();
        }

        /** The title of a lesson or a talk; empty for other items. */
        public String title() {
            return switch (item.kind()) {
                case "lesson" -> lessons().getFirst().title();
                case RoomOffer.TALK -> item.name();
                default -> "";
            };
        }

        public String time() {
            return "%d:%02d".formatted(begin.getHour(), begin.getMinute());
        }

        /** The programs for each of its exercises. */
        public List<LessonPrograms> programs(ProgramLocator locator) {
            var engine = item.engine().isEmpty() ? EngineChoice.TURTLED : EngineChoice.parse(item.engine());
            return lessons().stream()
                    .map(it -> new LessonPrograms(locator, it, new LessonTarget(engine, false)))
                    .toList();
        }
    }

    /**
     * Loads a built-in agenda, or a file in this folder.
     *
     * @throws LabException if it has a mistake
     */
    public static AgendaPlan load(String name, Path folder, ProgramLocator programs) {
        var file = folder.resolve(name);
        try {
            var text = BuiltInAgendas.NAMES.contains(name)
                    ? BuiltInAgendas.read(name)
                    : DecodedText.read(file).text();
            var agenda = AgendaParser.parse(name, text);
            var pack = agenda.pack().map(file::resolveSibling);
            var own = pack.map(LessonCatalog::at).orElse(new LessonCatalog(List.of()));
            var entries = new ArrayList<Entry>();
            var time = agenda.begin();
            for (var item : agenda.items()) {
                entries.add(lookUp(item, time, own, programs));
                time = time.plusMinutes(entries.getLast().minutes());
            }
            return new AgendaPlan(agenda, text, pack, entries);
        } catch (InvalidLessonException e) {
            throw new LabException(LabException.Kind.CONFIGURATION, String.valueOf(e.getMessage()), e);
        } catch (IOException e) {
            throw new LabException(
                    LabException.Kind.CONFIGURATION,
                    "cannot read the agenda %s (%s): name a file, half-day or full-day"
                            .formatted(name, IoErrors.describe(e)),
                    e);
        }
    }

    private static Entry lookUp(Agenda.Item item, LocalTime time, LessonCatalog pack, ProgramLocator programs) {
        if (item.kind().equals(RoomOffer.TALK) || item.kind().equals(RoomOffer.BREAK)) {
            return new Entry(time, item.minutes().orElseThrow(), item, List.of(), pack, false);
        }
        boolean isIncident = item.kind().equals("incident");
        var own = isIncident ? pack.incidents() : pack.lessons();
        boolean isOwn = own.find(item.name()).isPresent();
        var source = isOwn ? own : isIncident ? BuiltInLessons.incidents(programs) : BuiltInLessons.of(programs);
        if (isIncident && item.name().equals(Agenda.RANDOM)) {
            return new Entry(
                    time, item.minutes().orElse(RANDOM_MINUTES), item, listDrawable(item, source), source, false);
        }
        var found = source.find(item.name()).orElseThrow(() -> unknown(item.kind(), item.name()));
        if (isOwn) {
            LessonCommands.validate(found);
        }
        var lesson = isIncident ? found.parseIncident().lesson() : found.parse();
        return new Entry(time, item.minutes().orElse(lesson.minutes()), item, List.of(found), source, isOwn);
    }

    private static List<RawLesson> listDrawable(Agenda.Item item, LessonCatalog incidents) {
        if (item.among().isEmpty()) {
            return incidents.sources().stream()
                    .filter(it -> suitsEngine(it, item))
                    .toList();
        }
        var named = new ArrayList<RawLesson>();
        for (var name : item.among()) {
            var mistake = "'among' names '%s', which is no built-in incident: see `labctl incident list`";
            named.add(incidents.find(name).orElseThrow(() -> LabException.invalid(mistake.formatted(name))));
        }
        return named;
    }

    private static boolean suitsEngine(RawLesson incident, Agenda.Item item) {
        return !item.engine().startsWith("etcd")
                || !incident.parseIncident().lesson().needs().contains(LessonRequirement.TURTLED);
    }

    private static LabException unknown(String kind, String name) {
        return LabException.invalid(
                "the agenda names the %s '%s', which is neither built in nor in its pack: see `labctl %s list`"
                        .formatted(kind, name, kind));
    }

    /** The rows for a room. The seed decides its random incidents. */
    public List<AgendaRow> toRows(long seed) {
        var random = new SplittableRandom(seed);
        return entries.stream()
                .map(it -> new AgendaRow(
                        it.time(), toOffer(it, random).on(it.item().engine()), false, it.title()))
                .toList();
    }

    /** An incident is offered by a number, since its name would give the cause away. */
    private RoomOffer toOffer(Entry entry, SplittableRandom random) {
        if (entry.item().kind().equals(RoomOffer.TALK)) {
            return new RoomOffer(RoomOffer.TALK, entry.title());
        }
        if (entry.exercises().isEmpty()) {
            return new RoomOffer(RoomOffer.BREAK, entry.minutes() + " minutes");
        }
        var from = entry.isOwn() ? agenda.pack().orElseThrow() + " " : "";
        var chosen = entry.exercises().get(random.nextInt(entry.exercises().size()));
        if (!chosen.isIncident()) {
            return new RoomOffer("lesson", chosen.name(), from + chosen.name());
        }
        var all = entry.source().sources();
        long number = random.longs(100_000, 1_000_000)
                .filter(it -> all.get(IncidentLauncher.draw(it, all.size())).equals(chosen))
                .findFirst()
                .orElseThrow();
        return new RoomOffer("incident", chosen.name(), from + "--draw " + number);
    }
}
