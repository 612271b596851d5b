package turtlelab.common.host;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PtraceScopeTest {

    @ParameterizedTest
    @CsvSource({
        "0, 0, ALL",
        "1, 0, RESTRICTED",
        "1, 0x7ffff, RESTRICTED",
        "1, 0x80000, ALL",
        "2, 0, NONE",
        "2, 0x80000, ALL",
        "3, 0x80000, NONE"
    })
    void theCapabilityOverridesAllButTheStrictestSetting(long setting, long capabilities, PtraceScope scope) {
        assertThat(PtraceScope.of(setting, capabilities)).isEqualTo(scope);
    }
}
