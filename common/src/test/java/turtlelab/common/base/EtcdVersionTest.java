package turtlelab.common.base;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class EtcdVersionTest {
    @ParameterizedTest
    @CsvSource({
        "3.5.30, 3.5.30, 3.5",
        "3.6, 3.6.0, 3.6",
        "3.10.0-alpha.0, 3.10.0-alpha.0, 3.10",
        "3.4.0+git, 3.4.0+git, 3.4"
    })
    void aVersionIsParsed(String text, String printed, String minor) {
        assertThat(EtcdVersion.of(text)).hasToString(printed);
        assertThat(EtcdVersion.of(text).majorMinor()).isEqualTo(minor);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "3", "3.5.", "not_decided", "3.5.99999999999"})
    void otherTextIsNoVersion(String text) {
        assertThat(EtcdVersion.parse(text)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "2.9.0, false, false",
        "3.3.27, false, false",
        "3.4.0-rc.1, true, false",
        "3.7.99, true, false",
        "3.30.0-alpha.0, true, true",
        "4.0.0, true, true"
    })
    void versionsAreComparedByTheirNumbers(String text, boolean isSupported, boolean isNewer) {
        assertThat(EtcdVersion.of(text).isSupported()).isEqualTo(isSupported);
        assertThat(EtcdVersion.of(text).isNewerThanKnown()).isEqualTo(isNewer);
    }

    @Test
    void theTableHasEachMinorVersionOnceAndInOrder() {
        var expected = EtcdVersion.oldestKnown();
        for (var release : EtcdVersion.RELEASES) {
            assertThat(release.withoutPatch()).isEqualTo(expected);
            expected = expected.nextMinor();
        }
    }
}
