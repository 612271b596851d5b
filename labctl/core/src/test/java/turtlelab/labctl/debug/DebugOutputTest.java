package turtlelab.labctl.debug;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.junit.jupiter.api.Test;

class DebugOutputTest {

    @Test
    void aRecordHasItsTimeButNoSecret() throws Exception {
        var err = new ByteArrayOutputStream();
        var printer = DebugOutput.createPrinter(
                new PrintStream(err, true, StandardCharsets.UTF_8), Map.of("ETCDCTL_PASSWORD", "open-sesame"));
        printer.accept("sending open-sesame");

        assertThat(err.toString(StandardCharsets.UTF_8))
                .containsPattern("^debug +[0-9.]+ sending ")
                .doesNotContain("sesame");
    }
}
