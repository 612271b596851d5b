package turtlelab.common.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPairGenerator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Function;
import javax.net.ssl.SSLException;
import org.bouncycastle.asn1.ASN1Sequence;
import org.bouncycastle.asn1.DERSequence;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.asn1.sec.ECPrivateKey;
import org.bouncycastle.asn1.sec.SECObjectIdentifiers;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests with valid and invalid certificate and key files. */
class CertifiedKeyTest {
    @TempDir
    Path folder;

    private TestCa authority;
    private TlsFiles files;

    @BeforeEach
    void issue() {
        authority = new TestCa(folder);
        files = authority.issue("a,CN=root", "*.lab.test", "::1", "127.0.0.2");
    }

    private Path saved(String text) throws IOException {
        return Files.writeString(folder.resolve("saved"), text);
    }

    @Test
    void aCommonNameMayContainSpecialCharacters() {
        assertThat(new CertificateInfo(TestCa.certificate(files)).commonName()).isEqualTo("a,CN=root");
    }

    @ParameterizedTest
    @CsvSource({
        "a.lab.test, true",
        "A.LAB.test, true",
        "lab.test, false",
        "a.b.lab.test, false",
        "0::1, true",
        "127.0.0.2, true",
        "127.0.0.20, false"
    })
    void aCertificateIsValidOnlyForItsHosts(String host, boolean isFor) {
        assertThat(new CertificateInfo(TestCa.certificate(files)).isValidFor(host))
                .isEqualTo(isFor);
    }

    @Test
    void oneFileFromWindowsMayHoldBothAndProse() throws IOException {
        var both = saved(("\ufeffBag Attributes\n"
                        + Files.readString(Path.of(files.key()))
                        + Files.readString(Path.of(files.certificate())))
                .replace("\n", "\r\n"));
        assertThat(CertifiedKey.read(both, both)).isEqualTo(files.identity().orElseThrow());
    }

    @Test
    void aSec1KeyIsReadAfterItsParameters() throws IOException {
        var secret = ECPrivateKey.getInstance(PrivateKeyInfo.getInstance(
                                Pem.privateKey(Path.of(files.key())).getEncoded())
                        .parsePrivateKey())
                .getKey();
        var curve = SECObjectIdentifiers.secp256r1;
        var key = saved(Pem.block("EC PARAMETERS", curve.getEncoded())
                + Pem.block("EC PRIVATE KEY", new ECPrivateKey(256, secret, curve).getEncoded()));
        assertThat(CertifiedKey.read(Path.of(files.certificate()), key)
                        .certificate()
                        .getPublicKey())
                .isEqualTo(Pem.derivePublicKey(key));
    }

    @Test
    void aKeyOfPkcs1IsRead() throws Exception {
        var generator = KeyPairGenerator.getInstance("RSA");
        generator.initialize(1024);
        var pair = generator.generateKeyPair();
        var key = saved(Pem.block(
                "RSA PRIVATE KEY",
                PrivateKeyInfo.getInstance(pair.getPrivate().getEncoded())
                        .getPrivateKey()
                        .getOctets()));
        assertThat(Pem.derivePublicKey(key)).isEqualTo(pair.getPublic());
    }

    @ParameterizedTest
    @CsvSource({
        "ENCRYPTED PRIVATE KEY, is encrypted",
        "PRIVATE KEY, is damaged",
        "RSA PRIVATE KEY, is damaged",
        "POEM, must have a BEGIN PRIVATE KEY"
    })
    void aBadKeyIsNamed(String label, String message) throws IOException {
        var key = saved(Pem.block(label, new byte[] {1, 2, 3}));
        assertThatThrownBy(() -> Pem.privateKey(key))
                .isInstanceOf(TlsFileException.class)
                .hasMessageContainingAll(key.toString(), message);
    }

    @Test
    void aMismatchedKeyIsReported() {
        var other = authority.issue("other").key();
        assertThatThrownBy(new TlsFiles(files.certificate(), other, "")::read)
                .hasMessageContainingAll("private key does not match public key", other);
    }

    @Test
    void corruptionIsReportedClearlyOrIsHarmless() throws IOException {
        var random = new Random(1);
        int refused = 0;
        Map<Path, Function<Path, ?>> readers = Map.of(
                Path.of(files.key()),
                Pem::privateKey,
                Path.of(files.certificate()),
                Pem::certificates,
                authority.crlFile(),
                Pem::revoked);
        for (var reader : readers.entrySet()) {
            for (int i = 0; i < 200; i++) {
                var text = new StringBuilder(Files.readString(reader.getKey()));
                text.setCharAt(random.nextInt(text.length()), (char) random.nextInt(128));
                try {
                    var _ = reader.getValue().apply(saved(text.toString()));
                } catch (TlsFileException _) {
                    refused++;
                }
            }
        }
        assertThat(refused).isGreaterThan(200);
    }

    @ParameterizedTest
    @CsvSource({"PRIVATE KEY", "RSA PRIVATE KEY", "EC PRIVATE KEY", "ECDSA PRIVATE KEY"})
    void aKeyIsReadByItsContentUnderAnyLabel(String label) throws IOException {
        var certifiedKey = files.identity().orElseThrow();
        var secret = ((java.security.interfaces.ECPrivateKey) certifiedKey.key()).getS();
        var sec1 = new ECPrivateKey(256, secret, SECObjectIdentifiers.secp256r1);
        for (var der : List.of(certifiedKey.key().getEncoded(), sec1.getEncoded())) {
            assertThat(Pem.derivePublicKey(saved(Pem.block(label, der))))
                    .isEqualTo(certifiedKey.certificate().getPublicKey());
        }
    }

    @Test
    void anUnsupportedCurveIsNotReportedAsAMismatch() throws IOException {
        var sec1 = new ECPrivateKey(256, BigInteger.TEN, SECObjectIdentifiers.secp256k1);
        var key = saved(Pem.block("EC PRIVATE KEY", sec1.getEncoded()));
        assertThatThrownBy(() -> CertifiedKey.read(Path.of(files.certificate()), key))
                .hasMessageContainingAll("unsupported", "P-256");
    }

    @Test
    void aCertificateWithoutASubjectIsReportedWithTheFix() throws Exception {
        var parts =
                ASN1Sequence.getInstance(TestCa.certificate(files).getEncoded()).toArray();
        var fields = ASN1Sequence.getInstance(parts[0]).toArray();
        fields[5] = new DERSequence(); // the subject
        parts[0] = new DERSequence(fields);
        var file = saved(Pem.block("CERTIFICATE", new DERSequence(parts).getEncoded()));
        var failure = catchThrowable(() -> Pem.certificates(file));
        assertThat(failure).hasMessageContainingAll("empty subject", "O=");
        assertThat(TlsErrors.describe(new SSLException("Failed to parse", failure.getCause()))
                        .orElseThrow())
                .contains("empty subject");
    }
}
