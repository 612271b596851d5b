package turtlelab.labctl.tools;

import java.util.Locale;
import java.util.Objects;
import java.util.regex.Pattern;
import turtlelab.drivers.exec.LabException;

/**
 * A tool at a version, as in {@code etcd@3.6}.
 *
 * @param version a minor version or an exact one; empty for any
 */
public record ToolVersion(Tool tool, String version) {
    /** The etcd of machines that cannot run the one on the host's {@code PATH}. */
    public static final String DEFAULT_ETCD = "etcd@3.5";

    private static final Pattern NAME =
            Pattern.compile("(etcd|kubernetes)(?:@v?(\\d{1,3}\\.\\d{1,3}(?:\\.\\d{1,3})?))?");

    /** Whether the text names a version of etcd, in place of a program. */
    public static boolean namesEtcd(String text) {
        return text.startsWith("etcd@") && !text.contains("/");
    }

    /**
     * Parses a name.
     *
     * @throws LabException for an unknown tool or version
     */
    public static ToolVersion parse(String text) {
        var parts = NAME.matcher(text);
        if (!parts.matches()) {
            throw LabException.invalid(
                    namesEtcd(text)
                            ? "'%s' is not a version: write etcd@3.6 or etcd@3.5.30".formatted(text)
                            : "'%s' is not a tool: write etcd@3.6, etcd@3.5.30 or kubernetes".formatted(text));
        }
        var parsed = new ToolVersion(
                Tool.valueOf(parts.group(1).toUpperCase(Locale.ROOT)), Objects.requireNonNullElse(parts.group(2), ""));
        if (parsed.tool == Tool.ETCD && !parsed.version.matches("|3\\.[4-7](\\..*)?")) {
            throw LabException.invalid(text + ": labs support etcd 3.4 to 3.7");
        }
        return parsed;
    }

    /** Whether this exact version is the one that is meant, or a patch of it. */
    public boolean includes(String exact) {
        return version.isEmpty() || (exact + ".").startsWith(version + ".");
    }

    /** The release to download. */
    public ToolVersion toRelease() {
        if (version.matches(".*\\..*\\..*")) {
            return this;
        }
        for (var release : tool.releases()) {
            if (includes(release)) {
                return new ToolVersion(tool, release);
            }
        }
        throw LabException.invalid(
                "labctl knows no release of %1$s: name a patch version, such as %1$s.0".formatted(this));
    }

    @Override
    public String toString() {
        return version.isEmpty() ? tool.toString() : tool + "@" + version;
    }
}
