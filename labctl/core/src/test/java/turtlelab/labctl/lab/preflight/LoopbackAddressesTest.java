package turtlelab.labctl.lab.preflight;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;
import turtlelab.drivers.exec.LabException;

class LoopbackAddressesTest {

    private static final LoopbackAddresses MAC = new LoopbackAddresses(true, "127.0.0.1"::equals);

    @Test
    void aMissingAddressOnAMacIsReportedWithTheCommandThatAddsIt() {
        assertThatThrownBy(() -> MAC.check(List.of("127.0.0.1", "127.0.0.2")))
                .isInstanceOf(LabException.class)
                .hasMessageContaining("this machine does not have 127.0.0.2")
                .hasMessageEndingWith("fix: sudo ifconfig lo0 alias 127.0.0.2");
    }

    @Test
    void oneLineAddsAllThatAreLacking() {
        assertThat(MAC.problem(List.of("127.0.0.2", "127.0.0.3", "127.0.0.4")))
                .map(Diagnostic::fix)
                .contains("sudo sh -c 'for a in 2 3 4; do ifconfig lo0 alias 127.0.0.$a; done'");
        assertThat(MAC.problem(List.of("127.0.0.2", "127.0.1.2")))
                .map(Diagnostic::fix)
                .hasValueSatisfying(it -> assertThat(it).contains("in 127.0.0.2 127.0.1.2; do"));
    }

    @Test
    void anAddressIsAvailableEvenWithAListenerOnIt() {
        assertThatCode(() -> LoopbackAddresses.ofThisMachine().check(List.of("127.0.0.1")))
                .doesNotThrowAnyException();
    }
}
