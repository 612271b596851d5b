package turtlelab.classroom.event;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import turtlelab.classroom.room.message.SeatMessage;
import turtlelab.classroom.room.trainer.TrainerCommand;

/** The event format and the room's routes of version 0.1.0. Never edit the golden file. */
class WireCompatibilityTest {
    @Test
    void recordedEventsAreReadAndWrittenUnchanged() throws IOException {
        var golden = Files.readAllLines(Path.of("src/test/resources/compatibility/13f3e079-events.jsonl"));

        assertThat(golden)
                .isNotEmpty()
                .allSatisfy(line ->
                        assertThat(EventJson.read(line).map(EventJson::write)).contains(line));
    }

    @Test
    void eventTypesAndRoutesKeepTheirNames() {
        assertThat(names(LabEvent.class))
                .contains(("lab node role patience log message flow members faults key unlisted clock caption moment"
                                + " lesson")
                        .split(" ", -1));
        assertThat(names(SeatMessage.class)).contains("join", "at", "help", "listen", "leave");
        assertThat(names(TrainerCommand.class)).contains("show", "export", "say", "reset", "lower", "dismiss");
    }

    private static List<String> names(Class<?> sealed) {
        return Stream.of(sealed.getPermittedSubclasses()).map(WireNames::of).toList();
    }
}
