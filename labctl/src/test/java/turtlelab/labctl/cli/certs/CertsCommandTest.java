package turtlelab.labctl.cli.certs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import turtlelab.common.base.Clock;
import turtlelab.common.base.Json;
import turtlelab.common.tls.CertifiedKey;
import turtlelab.common.tls.Pem;
import turtlelab.labctl.fixture.LabctlRun;
import turtlelab.labctl.fixture.RecordingDriver;

/** Tests of certificates without a running lab; the manual's examples cover a running one. */
class CertsCommandTest {
    @TempDir
    Path folder;

    private LabctlRun certs(String line) {
        return LabctlRun.labctl(folder, new RecordingDriver(), Clock.SYSTEM, ("certs " + line).split(" ", -1));
    }

    private Path file(String name) {
        return folder.resolve(".lab/certs").resolve(name);
    }

    private List<String> defects() {
        return Json.read(certs("show --json").out())
                .valueStream()
                .map(it -> it.path("name").asText() + " " + it.path("state").asText())
                .filter(it -> !it.endsWith(" good"))
                .toList();
    }

    @BeforeEach
    void create() {
        assertThat(certs("create --user alice --days 7").out()).containsPattern("client-alice +good +\\S+ +7 +alice");
    }

    @Test
    void aSecondCreationChangesNothingAndNobodyElseCanReadAKey() throws IOException {
        var before = certs("show --json").out();
        certs("create");
        assertThat(certs("show --json").out()).isEqualTo(before);
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file("ca.key"))))
                .isEqualTo("rw-------");
    }

    @ParameterizedTest
    @CsvSource({"expired, expired", "other-host, for another host", "other-authority, of another authority"})
    void anInvalidCertificateIsFoundAndRenewedWithItsKey(String defect, String message) throws IOException {
        var key = Files.readString(file("turtle2-peer.key"));
        certs("spoil turtle2-peer --as " + defect);
        assertThat(defects()).singleElement().asString().startsWith("turtle2-peer " + message);
        certs("renew turtle2");
        assertThat(defects()).isEmpty();
        assertThat(file("turtle2-peer.key")).hasContent(key);
    }

    @Test
    void aRevocationTakesEarlierOnesTooAndEndsOnlyByNameWithANewKey() {
        var first = CertifiedKey.read(file("client-alice.pem"), file("client-alice.key"));
        certs("renew");
        certs("revoke alice");
        certs("renew");
        assertThat(defects()).containsExactly("client-alice revoked");
        certs("renew alice");
        assertThat(defects()).isEmpty();
        assertThat(Pem.revoked(file("crl.pem")))
                .hasSize(2)
                .contains(first.certificate().getSerialNumber());
        assertThat(Pem.privateKey(file("client-alice.key"))).isNotEqualTo(first.key());
    }

    @ParameterizedTest
    @CsvSource({
        "create --user ../x, use up to 64",
        "renew bob, no certificate is called",
        "renew --days 0, use 1 to",
        "spoil alice --as other-host, names no host"
    })
    void invalidArgumentsAreRefusedWithTheFix(String line, String message) {
        var labctlRun = certs(line);
        assertThat(labctlRun.exitCode()).isEqualTo(1);
        assertThat(labctlRun.err()).contains(message);
        assertThat(defects()).isEmpty();
    }

    @Test
    void aMissingCaKeyIsNamed() throws IOException {
        Files.delete(file("ca.key"));
        assertThat(certs("renew").err()).contains("ca.key: no such file").hasLineCount(1);
    }
}
