package turtlelab.labctl.tools;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PlatformTest {
    @ParameterizedTest
    @CsvSource({
        "3.4.45, Linux, aarch64, linux-arm64.tar.gz",
        "3.4.45, Mac OS X, x86_64, darwin-amd64.zip",
        "3.5.30, Mac OS X, aarch64, darwin-arm64.zip",
        "3.7.1, Linux, amd64, linux-amd64.tar.gz"
    })
    void anArchiveIsNamedAsInTheRelease(String version, String os, String arch, String ending) {
        assertThat(Tool.ETCD.files(version, Platform.of(os, arch)).getFirst().path())
                .isEqualTo("v%s/etcd-v%s-%s", version, version, ending);
    }

    @ParameterizedTest
    @CsvSource({
        "3.4.45, Mac OS X, aarch64, no build for darwin-arm64: use etcd@3.5",
        "3.5.4, Mac OS X, aarch64, no build for darwin-arm64",
        "3.4.45, Linux, s390x, no build for linux-s390x",
        "3.6.13, Linux, riscv64, no release for linux-riscv64"
    })
    void aVersionWithoutABuildIsRefused(String version, String os, String arch, String message) {
        assertThatThrownBy(() -> Tool.ETCD.files(version, Platform.of(os, arch)))
                .hasMessageContaining(message);
    }
}
