package turtlelab.node.app.maintenance;

import java.time.Duration;
import java.util.Optional;
import turtlelab.common.text.GoDuration;
import turtlelab.node.app.flags.ConfigException;
import turtlelab.node.app.flags.FlagSettings;
import turtlelab.node.maintenance.AutoCompactor;
import turtlelab.node.maintenance.PeriodicCompactor;
import turtlelab.node.maintenance.RevisionCompactor;

/**
 * The node's quota, compaction and corruption check settings.
 *
 * @param quotaBytes the maximum of live data; negative for no limit
 * @param compaction the auto-compaction retention; empty to keep everything
 * @param checkAtStart whether to compare data with the others before serving clients
 * @param checkInterval the interval between corruption checks; zero disables them
 */
public record MaintenanceConfig(
        long quotaBytes, Optional<Retention> compaction, boolean checkAtStart, Duration checkInterval) {
    private static final long DEFAULT_QUOTA = 2L << 30;

    /** What auto compaction keeps. */
    public sealed interface Retention {
        AutoCompactor compactor(long nanos, long revision);

        /** The history of a period. */
        record Period(Duration length) implements Retention {
            @Override
            public AutoCompactor compactor(long nanos, long revision) {
                return new PeriodicCompactor(length, nanos, revision);
            }
        }

        /** A number of revisions. */
        record Revisions(long count) implements Retention {
            @Override
            public AutoCompactor compactor(long nanos, long revision) {
                return new RevisionCompactor(count);
            }
        }
    }

    /**
     * Reads it from the settings.
     *
     * @throws ConfigException when the retention is invalid
     */
    public static MaintenanceConfig of(FlagSettings settings) throws ConfigException {
        var quota = settings.number("quota-backend-bytes");
        return new MaintenanceConfig(
                quota == 0 ? DEFAULT_QUOTA : quota,
                retention(settings),
                settings.bool("experimental-initial-corrupt-check"),
                checkInterval(settings));
    }

    /** One periodic comparison serves for both of etcd's checks. */
    private static Duration checkInterval(FlagSettings settings) {
        var interval = settings.duration("corrupt-check-time");
        var other = settings.duration("compact-hash-check-time");
        boolean isSooner = other.isPositive() && (interval.isZero() || other.compareTo(interval) < 0);
        return isSooner && settings.bool("experimental-compact-hash-check-enabled") ? other : interval;
    }

    /** As in etcd a bare number means hours, or revisions; a duration means a period. */
    private static Optional<Retention> retention(FlagSettings settings) throws ConfigException {
        var text = settings.text("auto-compaction-retention");
        var byRevision = settings.text("auto-compaction-mode").equals("revision");
        if (byRevision && text.matches("\\d{1,18}")) {
            var count = Long.parseLong(text);
            return count == 0 ? Optional.empty() : Optional.of(new Retention.Revisions(count));
        }
        var period =
                text.matches("\\d{1,6}") ? Optional.of(Duration.ofHours(Long.parseLong(text))) : GoDuration.parse(text);
        if (period.isEmpty() || period.get().isNegative() || byRevision) {
            throw ConfigException.refused("error parsing CompactionRetention: "
                    + (byRevision
                            ? "not a number of revisions: \"" + text + "\""
                            : "time: invalid duration \"" + text + "\""));
        }
        return period.get().isZero() ? Optional.empty() : Optional.of(new Retention.Period(period.get()));
    }
}
