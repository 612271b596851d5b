package turtlelab.labctl.render;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.AccessDeniedException;
import org.junit.jupiter.api.Test;

class ErrorPrinterTest {

    @Test
    void aFileThatCannotBeUsedIsNamedWithItsReason() {
        assertThat(ErrorPrinter.lines(new UncheckedIOException(new AccessDeniedException("/a/.lab"))))
                .containsExactly("cannot use /a/.lab: permission denied");
        assertThat(ErrorPrinter.lines(new UncheckedIOException(new IOException("Broken pipe"))))
                .containsExactly("cannot use a file: Broken pipe");
    }
}
