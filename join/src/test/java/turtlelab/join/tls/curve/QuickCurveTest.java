package turtlelab.join.tls.curve;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.InvalidKeyException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PublicKey;
import java.security.Signature;
import java.security.interfaces.ECPublicKey;
import java.security.spec.ECGenParameterSpec;
import java.security.spec.ECPoint;
import java.security.spec.ECPublicKeySpec;
import java.util.Arrays;
import java.util.List;
import org.bouncycastle.asn1.ASN1Integer;
import org.bouncycastle.asn1.ASN1Sequence;
import org.bouncycastle.asn1.DERSequence;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Java's own provider is the judge. */
class QuickCurveTest {
    private static final String ECDSA = "SHA256withECDSA";
    private static final String OURS = QuickCurve.NAME;
    private static final String JAVAS = "SunEC";
    private static final byte[] TEXT = "turtles all the way down".getBytes(UTF_8);

    @BeforeAll
    static void install() {
        QuickCurve.install();
    }

    @Test
    void eachAcceptsTheKeysAndSignaturesOfTheOther() throws GeneralSecurityException {
        for (var maker : List.of(OURS, JAVAS)) {
            var keys = keys(maker);
            assertThat(accepts(JAVAS, keys.getPublic(), TEXT, signed(OURS, keys))).isTrue();
            assertThat(accepts(OURS, keys.getPublic(), TEXT, signed(JAVAS, keys))).isTrue();
        }
    }

    @Test
    void noTwoKeysAreTheSame() throws GeneralSecurityException {
        assertThat(keys(OURS).getPrivate()).isNotEqualTo(keys(OURS).getPrivate());
    }

    @Test
    void aSignatureIsGoodForOneTextAndOneKey() throws GeneralSecurityException {
        var keys = keys(OURS);
        var signature = signed(OURS, keys);
        assertThat(accepts(OURS, keys.getPublic(), Arrays.copyOf(TEXT, 7), signature)).isFalse();
        assertThat(accepts(OURS, keys(OURS).getPublic(), TEXT, signature)).isFalse();
    }

    @Test
    void forgedAndMalformedSignaturesAreRefused() throws GeneralSecurityException, IOException {
        var keys = keys(OURS);
        var good = signed(OURS, keys);
        var order = P256.DOMAIN.getN();
        var forged =
                List.of(
                        new byte[0],
                        Arrays.copyOf(good, good.length - 1),
                        Arrays.copyOf(good, good.length + 1),
                        pair(BigInteger.ZERO, BigInteger.ZERO), // CVE-2022-21449
                        pair(order, order),
                        pair(half(good, 0), half(good, 1).add(order)));
        for (var signature : forged) {
            assertThat(accepts(OURS, keys.getPublic(), TEXT, signature)).isFalse();
        }
    }

    @Test
    void aPointBesideTheCurveIsNoKey() throws GeneralSecurityException {
        var good = (ECPublicKey) keys(OURS).getPublic();
        var beside = new ECPoint(good.getW().getAffineX(), good.getW().getAffineY().flipBit(0));
        var key =
                KeyFactory.getInstance("EC")
                        .generatePublic(new ECPublicKeySpec(beside, good.getParams()));
        assertThatThrownBy(() -> Signature.getInstance(ECDSA, OURS).initVerify(key))
                .isInstanceOf(InvalidKeyException.class);
    }

    @ParameterizedTest
    @CsvSource({"secp256r1, QuickCurve", "secp384r1, SunEC", "secp521r1, SunEC"})
    void whoNamesNoProviderGetsThisOneForItsCurveAlone(String curve, String provider)
            throws GeneralSecurityException {
        var generator = KeyPairGenerator.getInstance("EC");
        generator.initialize(new ECGenParameterSpec(curve));
        var keys = generator.generateKeyPair();
        assertThat(generator.getProvider().getName()).isEqualTo(provider);

        var signing = Signature.getInstance(ECDSA);
        signing.initSign(keys.getPrivate());
        var checking = Signature.getInstance(ECDSA);
        checking.initVerify(keys.getPublic());
        assertThat(checking.verify(signing.sign())).isTrue();
        assertThat(List.of(signing, checking))
                .allMatch(it -> it.getProvider().getName().equals(provider));
    }

    @Test
    void whoNamesNoCurveIsServedByJava() throws GeneralSecurityException {
        var generator = KeyPairGenerator.getInstance("EC");
        assertThat(generator.generateKeyPair()).isNotNull();
        assertThat(generator.getProvider().getName()).isEqualTo(JAVAS);
    }

    private static KeyPair keys(String provider) throws GeneralSecurityException {
        var generator = KeyPairGenerator.getInstance("EC", provider);
        generator.initialize(new ECGenParameterSpec("secp256r1"));
        return generator.generateKeyPair();
    }

    private static byte[] signed(String provider, KeyPair keys) throws GeneralSecurityException {
        var signature = Signature.getInstance(ECDSA, provider);
        signature.initSign(keys.getPrivate());
        signature.update(TEXT);
        return signature.sign();
    }

    private static boolean accepts(String provider, PublicKey key, byte[] text, byte[] signed)
            throws GeneralSecurityException {
        var signature = Signature.getInstance(ECDSA, provider);
        signature.initVerify(key);
        signature.update(text);
        return signature.verify(signed);
    }

    private static BigInteger half(byte[] signature, int which) {
        return ((ASN1Integer) ASN1Sequence.getInstance(signature).getObjectAt(which)).getValue();
    }

    private static byte[] pair(BigInteger r, BigInteger s) throws IOException {
        return new DERSequence(new ASN1Integer(r), new ASN1Integer(s)).getEncoded();
    }
}
