package turtlelab.drivers.machine;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import turtlelab.drivers.exec.LocalShell;
import turtlelab.drivers.exec.ShellCommand;

/** Tests of {@code bootstrap/diagnose.sh}, with files in place of the machine's logs. */
@EnabledOnOs(OS.LINUX)
class MachineDiagnosisIT {
    private static final String STARTING = "Starting turtled.service - turtled, one node...\n";
    private static final String EXITED = "turtled.service: Main process exited, code=exited, status=1/FAILURE\n";
    private static final String DENIAL = "avc:  denied  { execmem }"
            + " for  pid=9 comm=\"java\" scontext=system_u:system_r:init_t:s0 tclass=process permissive=";

    @TempDir
    Path bin;

    @BeforeEach
    void installFakes() throws IOException {
        install("journalctl", "case $* in *--unit=turtled*) cat journal ;; *) cat kernel ;; esac");
        install("systemctl", "cat unit-state");
        install("ss", "echo 'LISTEN 0 4096 *:2379 *:* users:((\"etcd\",pid=77,fd=7))'");
        install("date", "echo 1700001000");
        freeSpaceIs(5_000_000);
    }

    private void install(String program, String script) throws IOException {
        var file = Files.writeString(bin.resolve(program), "#!/bin/sh\n" + script + "\n");
        assertThat(file.toFile().setExecutable(true)).isTrue();
    }

    private void freeSpaceIs(int kilobytes) throws IOException {
        install("df", "echo Filesystem; echo /dev/vda1 9000000 1 %d 9%% /".formatted(kilobytes));
    }

    private void write(String log, String text) throws IOException {
        Files.writeString(bin.resolve(log), text);
    }

    private String diagnose() {
        var script = MachineDiagnosis.command().args().getLast().replace("/var/log/audit/", "");
        var command = ShellCommand.of("/bin/sh", "-c", script)
                .with(Map.of("PATH", bin + ":/usr/bin:/bin"))
                .in(bin);
        var output = new LocalShell(Duration.ofMinutes(1)).run(command);
        assertThat(output.exitCode()).isZero();
        assertThat(output.err()).isEmpty();
        return output.out();
    }

    private List<String> fixes() {
        return diagnose().lines().filter(line -> line.startsWith("fix: ")).toList();
    }

    @Test
    void aMachineWithoutFindingsPrintsNothing() {
        assertThat(diagnose()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    Failed to mark memory page as executable - check | rebuild the Packer image
                    turtled.service: Failed with result 'oom-kill'.  | LAB_MEMORY=
                    Terminating due to java.lang.OutOfMemoryError    | TURTLED_HEAP
                    wal: No space left on device                     | disk is full
                    listen tcp 10.9.0.2:2379: bind: cannot assign requested address | 10.9.0.2:
                    listen tcp 10.9.0.2:2379: bind: address already in use | etcd (pid 77)
                    Control process exited, code=exited, status=217/USER   | account make
                    Main process exited, code=exited, status=203/EXEC      | install it again
                    member 8e9e has already been bootstrapped              | labctl replace
                    """)
    void aKnownCauseGetsItsFix(String line, String fix) throws IOException {
        write("journal", STARTING + line + "\n" + EXITED);
        assertThat(diagnose()).contains("  " + line);
        assertThat(fixes()).singleElement().asString().contains(fix);
    }

    @Test
    void theFailureOfAnEarlierStartIsNotBlamed() throws IOException {
        write("journal", STARTING + "No space left on device\n" + EXITED + STARTING + EXITED);
        assertThat(diagnose()).isEqualTo("journal of turtled:\n" + (STARTING + EXITED).indent(2));
    }

    @Test
    void theLogOfARunningDaemonGivesNoFix() throws IOException {
        write("journal", STARTING + "fix: No space left on device\n");
        assertThat(fixes()).isEmpty();
    }

    @Test
    void onlyRecentDenialsOfTheAuditLogAreShown() throws IOException {
        write("journal", STARTING + EXITED);
        var record = "type=AVC msg=audit(%d.123:45): " + DENIAL + "0\n";
        write("audit.log", record.formatted(1_700_000_000) + record.formatted(1_700_000_990));
        assertThat(diagnose()).contains("audit(1700000990").doesNotContain("audit(1700000000");
        assertThat(fixes()).singleElement().asString().contains("`vagrant provision`");
    }

    @Test
    void withoutAnAuditLogDenialsComeFromTheKernelAndAPermissiveOneIsNoCause() throws IOException {
        write("journal", STARTING + EXITED);
        write("kernel", "audit: type=1400 audit(1700000990.123:45): " + DENIAL + "1\n");
        assertThat(diagnose()).contains("SELinux denials:\n  audit: type=1400");
        assertThat(fixes()).isEmpty();
    }

    @Test
    void failedProvisioningIsExplainedWithoutAUnit() throws IOException {
        write("kernel", "Out of memory: Killed process 812 (java) total-vm:2950000kB\n");
        freeSpaceIs(2048);
        assertThat(diagnose()).contains("Killed process 812", "LAB_MEMORY=", "2 MB free on /");
    }

    @Test
    void aMaskedUnitIsNamed() throws IOException {
        write("unit-state", "masked\n");
        assertThat(fixes()).singleElement().asString().contains("systemctl unmask");
    }

    @Test
    void theOutputIsBounded() throws IOException {
        write("journal", ("x".repeat(5000) + "\n").repeat(300));
        write("kernel", (DENIAL + "1\n").repeat(2000));
        assertThat(diagnose()).hasLineCount(27).hasSizeLessThan(10_000);
    }
}
