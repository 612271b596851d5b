package turtlelab.classroom.lesson.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import turtlelab.classroom.store.ProgressStore;
import turtlelab.drivers.exec.ShellCommand;
import turtlelab.labctl.lab.LabFolder;

class BackgroundClientsIT {
    @Test
    void aSeatHasRoomForFourRunningCommands(@TempDir Path folder) throws Exception {
        var clients = new BackgroundClients(new ProgressStore(new LabFolder(folder)));
        try {
            for (int number = 1; number <= 4; number++) {
                clients.requireRoomInSeat();
                assertThat(clients.start(ShellCommand.of("sleep", "600"), _ -> {}))
                        .isEqualTo(number);
            }
            assertThatThrownBy(clients::requireRoomInSeat).hasMessageContaining("4 commands still run");

            clients.all().getFirst().kill();
            assertThatCode(clients::requireRoomInSeat).doesNotThrowAnyException();
        } finally {
            for (var client : clients.all()) {
                client.kill();
            }
        }
    }
}
