package turtlelab.labctl.tools;

import java.util.Locale;
import turtlelab.common.host.HostSystem;
import turtlelab.drivers.exec.LabException;
import turtlelab.labctl.setting.EtcdFeature;

/** An operating system and a CPU, as Go and the files of a release name them. */
public record Platform(String os, String arch) {

    /** The platform that labctl runs on. */
    public static Platform ofHost() {
        return of(HostSystem.reportedName(), System.getProperty("os.arch"));
    }

    /** The platform of virtual machines, which have the CPU of their host. */
    public static Platform ofGuests() {
        return new Platform("linux", ofHost().arch);
    }

    static Platform of(String javaOs, String javaArch) {
        var os = javaOs.equals("Mac OS X")
                ? "darwin"
                : javaOs.toLowerCase(Locale.ROOT).replaceFirst(" .*", "");
        return new Platform(
                os,
                switch (javaArch) {
                    case "x86_64" -> "amd64";
                    case "aarch64" -> "arm64";
                    default -> javaArch;
                });
    }

    public boolean isHost() {
        return equals(ofHost());
    }

    /** Throws {@link LabException} if labctl can install no build of this release for the platform. */
    void requireBuild(ToolVersion release) {
        if (release.tool() == Tool.KUBERNETES && !os.equals("linux")) {
            throw LabException.invalid("kube-apiserver is released for Linux only: use a Linux machine");
        }
        boolean isBuilt = switch (toString()) {
            case "linux-amd64", "linux-arm64", "linux-ppc64le", "darwin-amd64" -> true;
            case "linux-s390x" -> release.tool() != Tool.ETCD || EtcdFeature.LINUX_S390X.isIn(release.etcdVersion());
            case "darwin-arm64" -> EtcdFeature.DARWIN_ARM64.isIn(release.etcdVersion());
            default ->
                throw LabException.invalid(
                        "labctl installs no release for %s: put the program on the PATH, or use --driver vagrant"
                                .formatted(this));
        };
        if (!isBuilt) {
            throw LabException.invalid("%s has no build for %s: use etcd@3.5 or later".formatted(release, this));
        }
    }

    @Override
    public String toString() {
        return os + "-" + arch;
    }
}
