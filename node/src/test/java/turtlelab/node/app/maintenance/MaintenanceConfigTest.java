package turtlelab.node.app.maintenance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import turtlelab.node.app.flags.ConfigException;
import turtlelab.node.app.flags.FlagParser;
import turtlelab.node.app.flags.FlagSettings;
import turtlelab.node.app.maintenance.MaintenanceConfig.Retention;

class MaintenanceConfigTest {
    @Test
    void withoutFlagsThereIsEtcdsQuotaNoCompactionAndAComparisonTwiceAMinute() throws ConfigException {
        var config = config();
        assertThat(config.quotaBytes()).isEqualTo(2_147_483_648L);
        assertThat(config.compaction()).isEmpty();
        assertThat(config.checkAtStart()).isFalse();
        assertThat(config.checkInterval()).isEqualTo(Duration.ofSeconds(30));
    }

    @Test
    void aQuotaIsTakenAsItIsAndANegativeOneMeansNone() throws ConfigException {
        assertThat(config("--quota-backend-bytes=8589934592").quotaBytes()).isEqualTo(8L << 30);
        assertThat(config("--quota-backend-bytes=-1").quotaBytes()).isNegative();
    }

    @Test
    void aRetentionIsHoursADurationOrRevisions() throws ConfigException {
        assertThat(config("--auto-compaction-retention=1").compaction())
                .contains(new Retention.Period(Duration.ofHours(1)));
        assertThat(config("--auto-compaction-retention=5m").compaction())
                .contains(new Retention.Period(Duration.ofMinutes(5)));
        assertThat(config("--auto-compaction-mode=revision", "--auto-compaction-retention=1000")
                        .compaction())
                .contains(new Retention.Revisions(1000));
    }

    @ParameterizedTest
    @CsvSource({"periodic,soon", "periodic,-1", "periodic,-5m", "revision,5m", "revision,-1"})
    void anInvalidRetentionIsRejected(String mode, String retention) {
        assertThatThrownBy(() -> config("--auto-compaction-mode=" + mode, "--auto-compaction-retention=" + retention))
                .isInstanceOf(ConfigException.class)
                .hasMessageContaining("error parsing CompactionRetention")
                .hasMessageContaining(retention);
    }

    private static MaintenanceConfig config(String... flags) throws ConfigException {
        return MaintenanceConfig.of(
                FlagSettings.of(FlagParser.parse(List.of(flags)).values(), Map.of()));
    }
}
