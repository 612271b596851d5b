package turtlelab.join.tls.curve;

import java.security.InvalidKeyException;
import java.security.InvalidParameterException;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.SignatureSpi;
import org.bouncycastle.crypto.digests.SHA256Digest;
import org.bouncycastle.crypto.signers.DSADigestSigner;
import org.bouncycastle.crypto.signers.ECDSASigner;
import org.bouncycastle.crypto.signers.HMacDSAKCalculator;

/** ECDSA with SHA-256, as certificates and handshakes have it. Its nonces are those of RFC 6979. */
final class Signatures extends SignatureSpi {
    private final DSADigestSigner signer =
            new DSADigestSigner(
                    new ECDSASigner(new HMacDSAKCalculator(new SHA256Digest())),
                    new SHA256Digest());

    @Override
    protected void engineInitSign(PrivateKey key) throws InvalidKeyException {
        signer.init(true, P256.secret(key));
    }

    @Override
    protected void engineInitVerify(PublicKey key) throws InvalidKeyException {
        signer.init(false, P256.open(key));
    }

    @Override
    protected void engineUpdate(byte next) {
        signer.update(next);
    }

    @Override
    protected void engineUpdate(byte[] bytes, int from, int length) {
        signer.update(bytes, from, length);
    }

    @Override
    protected byte[] engineSign() {
        return signer.generateSignature();
    }

    @Override
    protected boolean engineVerify(byte[] signature) {
        return signer.verifySignature(signature);
    }

    @Override
    @Deprecated
    protected void engineSetParameter(String name, Object value) {
        throw new InvalidParameterException("ECDSA has no parameter " + name);
    }

    @Override
    @Deprecated
    protected Object engineGetParameter(String name) {
        throw new InvalidParameterException("ECDSA has no parameter " + name);
    }
}
