package turtlelab.labctl.provider;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import org.junit.jupiter.api.Test;
import turtlelab.labctl.render.PlainProgress;

class InterruptibleProgressTest {
    @Test
    void theHintIsTheLastLineEvenIfTheCommandReportsMore() {
        var bytes = new ByteArrayOutputStream();
        var display = new PlainProgress(new PrintStream(bytes, true, UTF_8));
        try (var progress = new InterruptibleProgress(display, "Run it again.")) {
            progress.stage("turtle1", "starting");
            progress.interrupt();
            progress.stage("turtle2", "starting");
            progress.note("waiting");
        }

        assertThat(bytes.toString(UTF_8).lines())
                .containsExactly("turtle1: starting", "labctl: interrupted. Run it again.");
    }
}
