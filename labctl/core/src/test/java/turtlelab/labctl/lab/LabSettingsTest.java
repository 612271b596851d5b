package turtlelab.labctl.lab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import turtlelab.drivers.exec.LabException;
import turtlelab.labctl.setting.LabSettings;

/** {@code settings:} in the lab's file and in its record. */
class LabSettingsTest {

    private static final String NODES = """
            nodes:
              - { name: turtle1, local: 127.0.0.12, vm: 10.0.0.2 }
              - name: turtle2
                local: 127.0.0.13
                vm: 10.0.0.3
                settings:
                  log-level: debug
            settings:
              quota-backend-bytes: 16M
              log-level: warn
              max-txn-ops: 64
            """;

    @TempDir
    Path folder;

    @Test
    void aNodeSettingOverridesTheLabSetting() {
        var lab = LabFile.parse("lab.yaml", NODES);
        assertThat(lab.settings().of("turtle1")).hasToString("quota-backend-bytes=16M log-level=warn max-txn-ops=64");
        assertThat(lab.settings().of("turtle2")).hasToString("quota-backend-bytes=16M log-level=debug max-txn-ops=64");
    }

    @Test
    void theyStayWithNodesThatMoveAndGrowInNumber() {
        var lab = LabFile.parse("lab.yaml", NODES).onNetwork("10.1.1").withNodes(3);
        assertThat(lab.settings().of("turtle2").written()).containsEntry("log-level", "debug");
        assertThat(lab.settings().of("turtle3").written()).containsEntry("log-level", "warn");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    log-level: warn  | log-levl: warn  | 10: settings.log-levl: there is no flag
                    log-level: warn  | log-level: loud | 10: settings.log-level: 'loud' is invalid
                    log-level: warn  | log-level:      | 10: settings.log-level: no value: use debug
                    log-level: warn  | log-level: [a]  | 10: settings.log-level: write a single
                    log-level: debug | name: turtle9   | 7: nodes[1].settings.name: name is
                    max-txn-ops: 64  | election-timeout: 1ms | election-timeout (1 ms) must be
                    """)
    void anErrorIsReportedWithItsLine(String right, String wrong, String message) {
        assertThatThrownBy(() -> LabFile.parse("lab.yaml", NODES.replace(right, wrong)))
                .isInstanceOf(LabException.class)
                .hasMessageStartingWith("lab.yaml:")
                .hasMessageContaining(message);
    }

    @Test
    void malformedSettingsAreRefused() {
        var odd = NODES.replaceAll("(?s)\nsettings:.*", "\nsettings: 16M");
        assertThatThrownBy(() -> LabFile.parse("lab.yaml", odd))
                .hasMessageContaining("settings: write flags with their values");
    }

    @Test
    void settingsAreRecordedWithTheLab() {
        var record = new LabFolder(folder);
        var lab = LabFile.parse("lab.yaml", NODES);
        record.record(lab);
        var raised = record.recorded().orElseThrow();
        assertThat(raised).isEqualTo(lab);
    }

    /** The record as labctl wrote it before settings existed. */
    @Test
    void aLabRecordedWithoutSettingsStillLoads() throws IOException {
        Files.writeString(folder.resolve("lab.json"), """
                {"driver":"local","engine":"turtled","token":"etcd-cluster","heap":"256m",
                 "ports":{"client":2379,"peer":2380},"box":"bento/centos-stream-10",
                 "nodes":[{"name":"turtle1","local":"127.0.0.12","vm":"10.0.0.2"}]}
                """);
        var raised = new LabFolder(folder).recorded().orElseThrow();
        assertThat(raised.settings()).isEqualTo(LabSettings.NONE);
    }
}
