package turtlelab.system.commands;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import turtlelab.common.fixture.StartsCluster;
import turtlelab.features.fixture.CommandLineLab;

/** The bundled clients in a shell that has the variables of {@code labctl env}. */
@StartsCluster
class ClientShellIT {
    @TempDir
    Path folder;

    @Test
    void flagsAndSnapshotsStillWorkAndMistakesGetAHint() throws Exception {
        try (var lab = new CommandLineLab(folder)) {
            var output = lab.script("""
                labctl up --relay none --set enable-v2=false >/dev/null
                eval "$(labctl env)"
                labctl ctl --endpoints %s put a 1
                labctl ctl snapshot save b.db
                labctl etcdutl snapshot status b.db --cacert ca.pem
                labctl etcdutl snapshot save c.db || echo "exit $?"
                labctl ctl cluster-health || true
                labctl ctl downgrade enable 3.4 || true
                """.formatted(lab.clientUrl(2)));

            assertThat(output)
                    .contains(
                            "Snapshot saved at b.db",
                            "etcdutl 3.5 does not accept `--cacert`",
                            "use `etcdctl snapshot save`\nexit 128",
                            "hint: the v2 API is off")
                    .doesNotContain("does not accept `downgrade");
        }
    }
}
