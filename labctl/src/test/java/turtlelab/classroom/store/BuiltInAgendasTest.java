package turtlelab.classroom.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import turtlelab.classroom.agenda.AgendaPlan;
import turtlelab.classroom.agenda.HandoutWriter;
import turtlelab.classroom.command.ParsedCommand;
import turtlelab.classroom.lesson.IncidentDefinition;
import turtlelab.classroom.lesson.Lesson;
import turtlelab.classroom.lesson.LessonLine;
import turtlelab.classroom.lesson.LessonMarkdown;
import turtlelab.classroom.lesson.LessonStep;
import turtlelab.labctl.lab.ProgramLocator;

class BuiltInAgendasTest {
    private static AgendaPlan load(String name) {
        return AgendaPlan.load(name, Path.of(""), ProgramLocator.ofThisMachine(Map.of()));
    }

    @Test
    void atMostAThirdOfTheAfternoonsStepsPrintCommands() {
        var steps = BuiltInAgendas.listTracks().getLast().lessons().stream()
                .flatMap(it ->
                        BuiltInLessons.fromClassPath("lessons").find(it.name()).orElseThrow().parse().steps().stream())
                .toList();

        assertThat(steps)
                .filteredOn(it -> !LessonMarkdown.commands(it.text()).isEmpty())
                .hasSizeBetween(1, steps.size() / 3);
    }

    @ParameterizedTest
    @ValueSource(strings = {"half-day", "full-day"})
    void theLessonsBeforeAnIncidentNameTheCommandsOfItsSolution(String agenda) {
        var taught = new StringBuilder();
        for (var entry : load(agenda).entries()) {
            for (var lesson : entry.lessons()) {
                if (lesson.isIncident()) {
                    assertThat(taught).as(lesson.name()).contains(listVerbs(lesson));
                } else {
                    taught.append(lesson.why().replaceAll("\\s+", " "));
                    lesson.steps().forEach(it -> taught.append(it.text()).append(it.hints()));
                }
            }
        }
    }

    private static List<String> listVerbs(Lesson incident) {
        return incident.step(IncidentDefinition.REPAIR).lines(LessonStep.Variant.SOLVE).stream()
                .filter(LessonLine.Run.class::isInstance)
                .map(it -> ParsedCommand.ofRecorded(((LessonLine.Run) it).args()))
                .map(it -> it.isEtcdctl() ? it.verb() : it.name())
                .toList();
    }

    @Test
    void onlyTheTrainerHasTheNotesOfTheTalk() {
        assertThat(new HandoutWriter(load("half-day"), true).render()).contains("Begin with one server");
        assertThat(new HandoutWriter(load("half-day"), false).render()).doesNotContain("Begin with one server");
    }
}
