package turtlelab.labctl.lab;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import turtlelab.common.host.HostSystem;
import turtlelab.common.host.PtraceScope;

class TracingHostTest {

    @ParameterizedTest
    @CsvSource({
        "MAC, true, ALL, only Linux has",
        "LINUX, false, RESTRICTED, install that package",
        "LINUX, false, NONE, ptrace_scope is above 1"
    })
    void aRefusalNamesItsReasonAndTheAlternatives(
            HostSystem system, boolean hasStrace, PtraceScope scope, String reason) {
        var host = new TracingHost(system, hasStrace, scope);

        assertThat(host.findObstacle().orElseThrow()).contains(reason, "turtled", "--driver vagrant");
        assertThat(host.needsPermission()).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"ALL, false", "RESTRICTED, true"})
    void nodesAllowTracingOnlyWhereYamaRequiresIt(PtraceScope scope, boolean needsPermission) {
        var host = new TracingHost(HostSystem.LINUX, true, scope);

        assertThat(host.findObstacle()).isEmpty();
        assertThat(host.needsPermission()).isEqualTo(needsPermission);
    }
}
