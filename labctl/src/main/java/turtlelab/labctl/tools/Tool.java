package turtlelab.labctl.tools;

import java.util.List;
import java.util.Locale;
import turtlelab.drivers.exec.LabException;

/** A project whose releases labctl can install. */
public enum Tool {
    ETCD("etcd", "https://github.com/etcd-io/etcd/releases/download", "3.5.30", "3.4.45", "3.6.13", "3.7.1"),
    KUBERNETES("kube-apiserver", "https://dl.k8s.io/release", "1.34.3");

    private static final List<String> KUBERNETES_PROGRAMS =
            List.of("kube-apiserver", "kube-controller-manager", "kubectl");

    private final String program;
    private final String releaseUrl;
    private final List<String> releases;

    Tool(String program, String releaseUrl, String... releases) {
        this.program = program;
        this.releaseUrl = releaseUrl;
        this.releases = List.of(releases);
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

    /** The release that each minor version stands for; the first is the default. */
    public List<String> releases() {
        return releases;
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
