package turtlelab.common.tls;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509CRL;
import java.security.cert.X509CRLEntry;
import java.security.cert.X509Certificate;
import java.security.spec.InvalidKeySpecException;
import java.security.spec.PKCS8EncodedKeySpec;
import java.security.spec.X509EncodedKeySpec;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.bouncycastle.util.encoders.DecoderException;
import org.bouncycastle.util.io.pem.PemReader;
import turtlelab.common.host.HostFiles;
import turtlelab.common.text.AtomicFile;

/**
 * A reader and writer of certificate, key and CRL files. Invalid input throws {@link
 * TlsFileException}.
 */
public final class Pem {
    private static final int MAX_BYTES = 4 << 20;
    private static final List<String> ALGORITHMS = List.of("EC", "RSA", "EdDSA");

    private Pem() {}

    /** Reads a whole file, up to the size limit. */
    public static byte[] bytes(Path file) {
        try (var in = Files.newInputStream(file)) {
            var bytes = in.readNBytes(MAX_BYTES);
            if (bytes.length == MAX_BYTES) {
                throw new TlsFileException(file + " is too large for a certificate or a key");
            }
            return bytes;
        } catch (NoSuchFileException e) {
            throw new TlsFileException("open " + file + ": no such file or directory", e);
        } catch (AccessDeniedException e) {
            throw new TlsFileException("open " + file + ": permission denied; let this user read it", e);
        } catch (IOException e) {
            throw new TlsFileException("read " + file + ": " + e.getMessage(), e);
        }
    }

    private static String text(Path file) {
        return new String(bytes(file), StandardCharsets.ISO_8859_1);
    }

    /** Reads a file's certificates; there must be at least one. */
    public static List<X509Certificate> certificates(Path file) {
        return certificates(file, text(file));
    }

    /** Parses the certificates of a file that was already read. */
    public static List<X509Certificate> certificates(Path file, String text) {
        var all = new ArrayList<X509Certificate>();
        try {
            for (var block : blocks(text, "CERTIFICATE")) {
                all.add((X509Certificate)
                        CertificateFactory.getInstance("X.509").generateCertificate(new ByteArrayInputStream(block)));
            }
        } catch (CertificateException | IllegalArgumentException e) {
            throw damaged(file, e);
        }
        if (all.isEmpty()) {
            throw new TlsFileException("tls: failed to find any PEM data in certificate input: "
                    + file
                    + " must have a BEGIN CERTIFICATE");
        }
        return List.copyOf(all);
    }

    /** Reads a PKCS 8, PKCS 1 or SEC 1 key, regardless of its PEM label. */
    public static PrivateKey privateKey(Path file) {
        return privateKey(file, text(file));
    }

    /** Parses the key of a file that was already read. */
    public static PrivateKey privateKey(Path file, String text) {
        if (text.contains("BEGIN ENCRYPTED") || text.contains("4,ENCRYPTED")) {
            throw new TlsFileException(
                    "tls: the key in " + file + " is encrypted: `openssl pkey` writes it without its password");
        }
        try {
            var der = blocks(text, "(?:[A-Z0-9]+ )?PRIVATE KEY");
            if (der.isEmpty()) {
                throw new TlsFileException(
                        "tls: failed to find any PEM data in key input: " + file + " must have a BEGIN PRIVATE KEY");
            }
            var pkcs8 = new PKCS8EncodedKeySpec(KeyFormats.asPkcs8(der.getFirst()));
            return tryAlgorithms(it -> it.generatePrivate(pkcs8));
        } catch (GeneralSecurityException | IOException | IllegalArgumentException e) {
            throw damaged(file, e);
        }
    }

    /** Reads a public key from a key file or a certificate. */
    public static PublicKey publicKey(Path file) {
        try {
            var der = blocks(text(file), "PUBLIC KEY");
            return der.isEmpty() ? certificates(file).getFirst().getPublicKey() : decodedPublicKey(der.getFirst());
        } catch (GeneralSecurityException | IllegalArgumentException e) {
            throw damaged(file, e);
        }
    }

    /** Derives the public key from an RSA or EC private key file. */
    public static PublicKey derivePublicKey(Path file) {
        try {
            return decodedPublicKey(KeyFormats.derivePublicKey(privateKey(file).getEncoded()));
        } catch (GeneralSecurityException | IOException e) {
            throw damaged(file, e);
        }
    }

    private static PublicKey decodedPublicKey(byte[] der) throws GeneralSecurityException {
        return tryAlgorithms(it -> it.generatePublic(new X509EncodedKeySpec(der)));
    }

    private interface Decoder<K> {
        K decode(KeyFactory factory) throws InvalidKeySpecException;
    }

    private static <K> K tryAlgorithms(Decoder<K> decoder) throws GeneralSecurityException {
        var failure = new InvalidKeySpecException("no key of " + ALGORITHMS);
        for (var algorithm : ALGORITHMS) {
            try {
                return decoder.decode(KeyFactory.getInstance(algorithm));
            } catch (InvalidKeySpecException e) {
                failure.addSuppressed(e);
            }
        }
        throw failure;
    }

    /** The serial numbers in a PEM or DER CRL. As in etcd, all other fields are ignored. */
    public static Set<BigInteger> revoked(Path file) {
        try {
            var list = (X509CRL)
                    CertificateFactory.getInstance("X.509").generateCRL(new ByteArrayInputStream(bytes(file)));
            var entries = list.getRevokedCertificates();
            return entries == null
                    ? Set.of()
                    : entries.stream().map(X509CRLEntry::getSerialNumber).collect(Collectors.toUnmodifiableSet());
        } catch (GeneralSecurityException e) {
            throw damaged(file, e);
        }
    }

    /** A PEM or DER CRL in DER. */
    public static byte[] crlAsDer(Path file) {
        return blocks(text(file), "X509 CRL").stream().findFirst().orElseGet(() -> bytes(file));
    }

    private static TlsFileException damaged(Path file, Exception cause) {
        if (TlsErrors.isEmptySubject(cause)) {
            return new TlsFileException(file + ": " + TlsErrors.EMPTY_SUBJECT, cause);
        }
        return new TlsFileException("tls: " + file + " is damaged or of another kind: replace it", cause);
    }

    /** Editors add byte order marks and indentation, so each delimiter first gets its own line. */
    private static List<byte[]> blocks(String text, String label) {
        var blocks = new ArrayList<byte[]>();
        try (var reader = new PemReader(new StringReader(text.replaceAll("-----(BEGIN|END) [^-]+-----", "\n$0\n")))) {
            for (var it = reader.readPemObject(); it != null; it = reader.readPemObject()) {
                if (it.getType().matches(label)) {
                    blocks.add(it.getContent());
                }
            }
        } catch (IOException | DecoderException e) {
            throw new IllegalArgumentException("malformed PEM", e);
        }
        return blocks;
    }

    static String block(String label, byte[] der) {
        var lines = Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(der);
        return "-----BEGIN " + label + "-----\n" + lines + "\n-----END " + label + "-----\n";
    }

    /** Replaces a file atomically. Only the owner can read it and its directory. */
    public static void write(Path file, String text) {
        try {
            var folder = Files.createDirectories(file.toAbsolutePath().resolveSibling(""));
            HostFiles.restrictToOwner(folder);
            AtomicFile.writePrivately(file, text);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
