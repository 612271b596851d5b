package turtlelab.labctl.tools;

import java.util.Locale;
import java.util.Objects;
import java.util.regex.Pattern;
import turtlelab.common.base.EtcdVersion;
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
        var parsed = parseName(text);
        if (!parsed.isSupported()) {
            throw LabException.invalid("%s: labs support etcd %s and later"
                    .formatted(text, EtcdVersion.oldestKnown().majorMinor()));
        }
        return parsed;
    }

    /** Parses a name, whether or not labs support its version. */
    static ToolVersion parseName(String text) {
        var parts = NAME.matcher(text);
        if (!parts.matches()) {
            throw LabException.invalid(
                    namesEtcd(text)
                            ? "'%s' is not a version: write etcd@3.6 or etcd@3.5.30".formatted(text)
                            : "'%s' is not a tool: write etcd@3.6, etcd@3.5.30 or kubernetes".formatted(text));
        }
        return new ToolVersion(
                Tool.valueOf(parts.group(1).toUpperCase(Locale.ROOT)), Objects.requireNonNullElse(parts.group(2), ""));
    }

    boolean isSupported() {
        return tool != Tool.ETCD || version.isEmpty() || etcdVersion().isSupported();
    }

    /** The version that a name such as {@code etcd@3.5.30} gives. */
    public EtcdVersion etcdVersion() {
        return EtcdVersion.of(version);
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
        var minor = version.isEmpty() ? new ToolVersion(tool, tool.defaultMinor()) : this;
        for (var release : tool.releases()) {
            if (minor.includes(release)) {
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
