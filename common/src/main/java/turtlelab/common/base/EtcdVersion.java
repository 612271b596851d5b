package turtlelab.common.base;

import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A version of etcd, with the table of the minor versions that Turtle Lab knows.
 *
 * @param suffix what follows the numbers, such as {@code -alpha.0}. Comparisons ignore it, because a pre-release has
 *     the features of its release.
 */
public record EtcdVersion(int major, int minor, int patch, String suffix) {
    /** The release that each known minor version stands for, oldest first. {@code .ci/etcd-releases} reads the rows. */
    public static final List<EtcdVersion> RELEASES = List.of(
            new EtcdVersion(3, 4, 45), new EtcdVersion(3, 5, 30), new EtcdVersion(3, 6, 13), new EtcdVersion(3, 7, 1));

    public static final Comparator<EtcdVersion> OLDEST_FIRST = Comparator.comparingInt(EtcdVersion::major)
            .thenComparingInt(EtcdVersion::minor)
            .thenComparingInt(EtcdVersion::patch);

    private static final Pattern SYNTAX = Pattern.compile("(\\d{1,3})\\.(\\d{1,3})(?:\\.(\\d{1,3})([^\\d\\s]\\S*)?)?");

    public EtcdVersion(int major, int minor, int patch) {
        this(major, minor, patch, "");
    }

    /** Parses {@code 3.5.30} or {@code 3.8.0-alpha.0}, and {@code 3.6} as 3.6.0; empty if the text is no version. */
    public static Optional<EtcdVersion> parse(String text) {
        var parts = SYNTAX.matcher(text);
        if (!parts.matches()) {
            return Optional.empty();
        }
        return Optional.of(new EtcdVersion(
                Integer.parseInt(parts.group(1)),
                Integer.parseInt(parts.group(2)),
                Integer.parseInt(Objects.requireNonNullElse(parts.group(3), "0")),
                Objects.requireNonNullElse(parts.group(4), "")));
    }

    /** Parses a text that is known to be a version. */
    public static EtcdVersion of(String text) {
        return parse(text).orElseThrow(() -> new IllegalArgumentException("not a version of etcd: " + text));
    }

    public static EtcdVersion oldestKnown() {
        return RELEASES.getFirst().withoutPatch();
    }

    public static EtcdVersion newestKnown() {
        return RELEASES.getLast().withoutPatch();
    }

    /** Whether a lab can run it. That includes the versions that are newer than the known ones. */
    public boolean isSupported() {
        return !isBefore(oldestKnown());
    }

    public boolean isNewerThanKnown() {
        return newestKnown().isBefore(withoutPatch());
    }

    public boolean isBefore(EtcdVersion other) {
        return OLDEST_FIRST.compare(this, other) < 0;
    }

    /** The first release of its minor version, which is how etcd writes the version of a cluster. */
    public EtcdVersion withoutPatch() {
        return new EtcdVersion(major, minor, 0);
    }

    public EtcdVersion nextMinor() {
        return new EtcdVersion(major, minor + 1, 0);
    }

    /** The first release of the minor version before it, within its major version. */
    public EtcdVersion previousMinor() {
        return new EtcdVersion(major, Math.max(0, minor - 1), 0);
    }

    /** The name of its minor version, such as {@code 3.5}. */
    public String majorMinor() {
        return major + "." + minor;
    }

    @Override
    public String toString() {
        return majorMinor() + "." + patch + suffix;
    }
}
