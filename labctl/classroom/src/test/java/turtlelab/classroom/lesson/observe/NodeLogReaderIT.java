package turtlelab.classroom.lesson.observe;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import turtlelab.labctl.lab.LabFile;
import turtlelab.labctl.lab.LabFolder;
import turtlelab.labctl.lab.LiveLab;

class NodeLogReaderIT {
    @Test
    void linesStayNewUntilAReaderHasHandledThem(@TempDir Path folder) throws IOException, InterruptedException {
        var lab = LiveLab.on(LabFile.defaults().withNodes(1), new LabFolder(folder));
        Files.writeString(Files.createDirectory(folder.resolve("turtle1")).resolve("turtle1.log"), "a request\n");
        var reader = new NodeLogReader(folder.resolve("cursors"));

        assertThatThrownBy(() -> reader.read(lab, _ -> {
                    throw new InterruptedException();
                }))
                .isInstanceOf(InterruptedException.class);

        assertThat(reader.read(lab, it -> it).byNode()).containsEntry("turtle1", List.of("a request"));
        assertThat(reader.read(lab, it -> it).byNode()).containsEntry("turtle1", List.of());
    }
}
