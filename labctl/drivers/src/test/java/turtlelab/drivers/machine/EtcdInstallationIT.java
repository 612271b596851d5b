package turtlelab.drivers.machine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import turtlelab.drivers.exec.LabException;
import turtlelab.drivers.exec.ShellCommand;

class EtcdInstallationIT {
    /** An ssh that runs the command here, with /opt in the test's folder. It leaves out the creation of the unit. */
    private static final String SSH = """
        case $1 in *' prepare') exit 0 ;; esac
        eval "$(printf '%s' "${1#sudo -n }" | sed "s#/opt/etcd#$0#g; s#&& sync##")"
        """;

    @TempDir
    Path folder;

    @Test
    void aReleaseIsUploadedOnlyOnceAllOfItHasArrived() throws Exception {
        var shell = new SshShell("turtle1", () -> List.of("/bin/sh", "-c", SSH, folder.toString()));
        var installation =
                new EtcdInstallation(shell, Files.writeString(folder.resolve("etcd"), "#!/bin/sh\n"), "3.5.30");
        var client = folder.resolve("etcdctl");

        assertThatThrownBy(() -> installation.upload(List.of(client))).isInstanceOf(LabException.class);
        shell.expect(ShellCommand.of("test", "-x", installation.program().toString()));
        assertThat(installation.isUploaded()).isFalse();

        installation.upload(List.of(Files.createFile(client)));
        assertThat(installation.isUploaded()).isTrue();
    }
}
