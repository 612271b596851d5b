package turtlelab.labctl.lab.status;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LastRunScannerTest {

    private static final String HEAD = "2026-01-02T03:04:05.678Z [main] ";
    private static final String START = HEAD + "INFO NodeDaemon - turtled 0.2.0 (etcd API 3.5.30)";
    private static final String STOP = HEAD + "INFO NodeDaemon - stopped gracefully";
    private static final String REMOVED = "the member has been permanently removed from the cluster";

    private static Optional<String> find(String... log) {
        return scan(true, log).findExitError().map(ExitError::message);
    }

    private static LastRunScanner scan(boolean isOwnOutput, String... log) {
        var scanner = new LastRunScanner(isOwnOutput);
        List.of(log).forEach(scanner);
        return scanner;
    }

    @Test
    void aRareErrorTellsMoreThanAFrequentSymptom() {
        var timeout = HEAD + "WARN Peer - a request timed out";
        var scanner = scan(
                true,
                START,
                HEAD + "WARN Peer - port 1 is odd",
                HEAD + "WARN Peer - port 22 is odd",
                timeout,
                timeout,
                timeout);
        assertThat(scanner.findMostTellingError().map(LoggedError::describe))
                .contains("its log has 2 times: port 22 is odd");
        scanner.accept(HEAD + "WARN Tls - x509: certificate signed by unknown authority");
        assertThat(scanner.findMostTellingError().map(LoggedError::kind)).contains(ExitError.Kind.TLS);
        scanner.accept(START);
        assertThat(scanner.findMostTellingError()).isEmpty();
    }

    @Test
    void theErrorOfTheLastRunIsFound() {
        assertThat(find(START, HEAD + "ERROR NodeDaemon - the WAL is damaged", "\tat x"))
                .contains("the WAL is damaged");
        assertThat(find(START, HEAD + "ERROR Node - " + REMOVED, STOP)).contains(REMOVED);
        assertThat(find(START, STOP, "flag provided but not defined: -x", "usage"))
                .contains("flag provided but not defined: -x");
    }

    @Test
    void bothLogFormatsOfEtcdAreRead() {
        assertThat(find("2026-01-02 03:04:05.6 C | etcdmain: bind: in use")).contains("etcdmain: bind: in use");
        var json = "{'level':'fatal','ts':'03:04:05','msg':'failed','error':'why'}";
        assertThat(find(json.replace('\'', '"'))).contains("failed: why");
        assertThat(find("panic: tocommit(9)", "", "goroutine 1")).contains("panic: tocommit(9)");
    }

    @Test
    void aLongErrorKeepsItsCause() {
        assertThat(find("panic: " + "member ".repeat(100) + ": the count is unequal")
                        .orElseThrow())
                .startsWith("panic: ")
                .endsWith("the count is unequal")
                .hasSize(401);
    }

    @Test
    void aNodeThatWasStoppedOrKilledHasNone() {
        assertThat(find()).isEmpty();
        assertThat(find(START, STOP)).isEmpty();
        assertThat(find(START, STOP, "NOTE: Picked up JDK_JAVA_OPTIONS: -Dx")).isEmpty();
        assertThat(find(START, HEAD + "WARN Peer - lost", "java.io.IOException: reset", "\tat x"))
                .isEmpty();
        assertThat(find(START, HEAD + "ERROR Node - " + REMOVED, START)).isEmpty();
        assertThat(find(START, HEAD + "ERROR Api - a range could not be sent", STOP))
                .isEmpty();
        assertThat(scan(false, START, "Stopped turtled.service.").findExitError())
                .isEmpty();
    }

    @Test
    void aSettingThatEtcdRejectsIsAnErrorAlthoughItIsLoggedAsAWarning() {
        var json = "{'level':'warn','ts':'03:04:05','msg':'failed to verify flags','error':'why'}";
        assertThat(find(json.replace('\'', '"'))).contains("failed to verify flags: why");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            DAMAGED_DATA | discovery failed: walpb: crc mismatch
            DAMAGED_DATA | etcdmain: wal: max entry size limit exceeded
            DAMAGED_DATA | panic: cannot use none as id
            DAMAGED_DATA | failed to open database: file size too small 5000
            DENIED       | failed to open database: permission denied
            DENIED       | /data/member: Operation not permitted
            OTHER        | listen tcp 127.0.0.2:80: bind: permission denied
            DISK_FULL    | failed to create WAL: no space left on device
            OUT_OF_MEMORY | runtime/cgo: pthread_create failed: Resource temporarily unavailable
            LOCKED       | failed to open WAL: fileutil: file already locked
            OTHER        | mkdir /proc/wal: no such file or directory
            OTHER        | discovery failed: cannot fetch cluster info from peer urls
            """)
    void onlyAnErrorAboutTheContentOfAFileProvesDamage(ExitError.Kind kind, String message) {
        assertThat(ExitError.Kind.of(message)).isEqualTo(kind);
    }
}
