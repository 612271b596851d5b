package turtlelab.labctl.lab;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import turtlelab.common.labcontrol.NodeFaults;

class DiskTracerTest {

    @ParameterizedTest
    @CsvSource({
        "false, false, 200, delay_enter=200ms",
        "false, true, 0, error=EIO",
        "true, false, 0, error=ENOSPC",
        "true, true, 5, error=EIO:delay_exit=5ms"
    })
    void faultsCombineIntoOneRuleForSyncs(boolean full, boolean fails, long millis, String rule) {
        var options = DiskTracer.optionsFor(new NodeFaults(full, fails, millis, 0, 1));

        assertThat(options)
                .filteredOn(it -> it.startsWith("-einject=fsync"))
                .containsExactly("-einject=fsync,fdatasync:" + rule);
        assertThat(options.contains("-einject=pwrite64,fallocate:error=ENOSPC")).isEqualTo(full);
    }

    @Test
    void aHealthyDiskNeedsNoTracer() {
        assertThat(DiskTracer.optionsFor(NodeFaults.NONE)).isEmpty();
    }
}
