package turtlelab.common.tls;

import static org.assertj.core.api.Assertions.assertThat;

import java.security.KeyPairGenerator;
import java.security.Signature;
import org.junit.jupiter.api.Test;

class CryptoProviderTest {
    @Test
    void ellipticCurveKeysAndSignaturesUseTheJdksProvider() throws Exception {
        var signature = Signature.getInstance("SHA256withECDSA");
        signature.initSign(CertificateIssuer.newKeys().getPrivate());
        assertThat(signature.getProvider().getName()).isEqualTo("SunEC");
        assertThat(KeyPairGenerator.getInstance("EC").getProvider().getName()).isEqualTo("SunEC");
    }
}
