package turtlelab.common.tls;

import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;

/** A private key with its certificate and any intermediate certificates. */
public record CertifiedKey(List<X509Certificate> chain, PrivateKey key) {
    public CertifiedKey {
        chain = List.copyOf(chain);
    }

    /** Reads both files; throws {@link TlsFileException} if they are invalid or do not match. */
    public static CertifiedKey read(Path certificate, Path key) {
        var pair = new CertifiedKey(Pem.certificates(certificate), Pem.privateKey(key));
        if (!pair.isMatching(key)) {
            throw new TlsFileException(
                    "tls: private key does not match public key: %s is not the key of %s".formatted(key, certificate));
        }
        return pair;
    }

    /** Whether the key is that of the certificate; throws {@link TlsFileException} for an unsupported key. */
    public boolean isMatching(Path keyFile) {
        return verifies(testSignature(keyFile));
    }

    public X509Certificate certificate() {
        return chain.getFirst();
    }

    public KeyPair keys() {
        return new KeyPair(certificate().getPublicKey(), key);
    }

    /** Writes the key first, so that a reader who finds the certificate also finds its key. */
    public void write(Path certificateFile, Path keyFile) {
        try {
            var text = new StringBuilder();
            for (var each : chain) {
                text.append(Pem.block("CERTIFICATE", each.getEncoded()));
            }
            Pem.write(keyFile, Pem.block("PRIVATE KEY", key.getEncoded()));
            Pem.write(certificateFile, text.toString());
        } catch (CertificateException e) {
            throw new IllegalStateException("cannot encode the certificate", e);
        }
    }

    static String signatureAlgorithm(PrivateKey key) {
        return switch (key.getAlgorithm()) {
            case "EC" -> "SHA256withECDSA";
            case "RSA" -> "SHA256withRSA";
            default -> key.getAlgorithm();
        };
    }

    private byte[] testSignature(Path keyFile) {
        try {
            var signature = Signature.getInstance(signatureAlgorithm(key));
            signature.initSign(key);
            signature.update((byte) 0);
            return signature.sign();
        } catch (GeneralSecurityException e) {
            throw new TlsFileException(
                    "tls: unsupported key in " + keyFile + ": use RSA, Ed25519, P-256, P-384 or P-521", e);
        }
    }

    private boolean verifies(byte[] signed) {
        try {
            var signature = Signature.getInstance(signatureAlgorithm(key));
            signature.initVerify(certificate().getPublicKey());
            signature.update((byte) 0);
            return signature.verify(signed);
        } catch (GeneralSecurityException _) { // the key types differ
            return false;
        }
    }

    @Override
    public String toString() {
        return certificate().getSubjectX500Principal().getName();
    }
}
