package turtlelab.labctl.lab.kube;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

class KubeFlagsTest {
    private final Path folder = Path.of("exam").toAbsolutePath();

    @Test
    void aRelativePathStartsAtTheUsersFolder() {
        var flags = List.of("--encryption-provider-config=enc.yaml", "--audit-policy-file", "policy.yaml");
        assertThat(KubeFlags.resolvePaths(flags, folder))
                .containsExactly(
                        "--encryption-provider-config=" + folder.resolve("enc.yaml"),
                        "--audit-policy-file",
                        folder.resolve("policy.yaml").toString());
    }

    @Test
    void otherValuesStayAsTheyAre() {
        var flags = List.of("--audit-log-path=-", "--runtime-config=api/all=true", "--cert-dir=", "--v", "2");
        assertThat(KubeFlags.resolvePaths(flags, folder)).isEqualTo(flags);
    }
}
