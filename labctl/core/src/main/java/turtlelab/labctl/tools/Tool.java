package turtlelab.labctl.tools;

import java.util.List;
import java.util.Locale;
import turtlelab.common.base.EtcdVersion;
import turtlelab.drivers.exec.LabException;

/** A project whose releases labctl can install. */
public enum Tool {
    ETCD("etcd", "https://github.com/etcd-io/etcd/releases/download", "3.5"),
    KUBERNETES("kube-apiserver", "https://dl.k8s.io/release", "1.34");

    private static final List<String> KUBERNETES_PROGRAMS =
            List.of("kube-apiserver", "kube-controller-manager", "kubectl");

    private final String program;
    private final String releaseUrl;
    private final String defaultMinor;

    Tool(String program, String releaseUrl, String defaultMinor) {
        this.program = program;
        this.releaseUrl = releaseUrl;
        this.defaultMinor = defaultMinor;
    }

    /** A file of a release, and the file with its checksum, as paths below {@link #releaseUrl}. */
    record ReleaseFile(String path, String checksums) {}

    /** The server among its programs. */
    public String program() {
        return program;
    }

    String releaseUrl() {
        return releaseUrl;
    }

    /** The minor version that the tool's name alone stands for. */
    public String defaultMinor() {
        return defaultMinor;
    }

    /** The release that each minor version stands for, oldest first. */
    public List<String> releases() {
        return switch (this) {
            case ETCD ->
                EtcdVersion.RELEASES.stream().map(EtcdVersion::toString).toList();
            case KUBERNETES -> List.of("1.34.3");
        };
    }

    /** The files of a release; throws {@link LabException} if it has none for the platform. */
    List<ReleaseFile> files(String version, Platform platform) {
        platform.requireBuild(new ToolVersion(this, version));
        var os = platform.os();
        var arch = platform.arch();
        if (this == ETCD) {
            var archive = "v%1$s/etcd-v%1$s-%2$s-%3$s.%4$s"
                    .formatted(version, os, arch, os.equals("linux") ? "tar.gz" : "zip");
            return List.of(new ReleaseFile(archive, "v" + version + "/SHA256SUMS"));
        }

        return KUBERNETES_PROGRAMS.stream()
                .map(it -> "v%s/bin/linux/%s/%s".formatted(version, arch, it))
                .map(it -> new ReleaseFile(it, it + ".sha256"))
                .toList();
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
