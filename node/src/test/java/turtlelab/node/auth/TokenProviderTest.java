package turtlelab.node.auth;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPairGenerator;
import java.security.Signature;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import turtlelab.common.tls.CertificateIssuer;
import turtlelab.common.tls.Pem;
import turtlelab.node.replica.ManualNodeTime;
import turtlelab.node.state.Command;
import turtlelab.node.state.auth.AuthInfo;

/** Tests simple tokens and JWTs, valid and forged. */
class TokenProviderTest {
    private static final Duration TTL = Duration.ofMinutes(5);
    private static final AuthInfo ANN = new AuthInfo(AuthInfo.Method.JWT, "ann", 7);
    private static final String CLAIMS = "{'username':'ann','revision':7,'exp':99999999999}";

    @TempDir
    static Path folder;

    private final ManualNodeTime time = new ManualNodeTime();

    @BeforeAll
    static void makeKeys() throws Exception {
        var generator = KeyPairGenerator.getInstance("RSA");
        generator.initialize(2048);
        var rsa = generator.generateKeyPair();
        save("rsa", "PRIVATE", rsa.getPrivate().getEncoded());
        save("public", "PUBLIC", rsa.getPublic().getEncoded());
        save("ec", "PRIVATE", CertificateIssuer.newKeys().getPrivate().getEncoded());
    }

    private static void save(String name, String kind, byte[] key) throws IOException {
        Files.writeString(
                folder.resolve(name),
                "-----BEGIN %s KEY-----%n%s%n-----END %1$s KEY-----"
                        .formatted(kind, Base64.getEncoder().encodeToString(key)));
    }

    private static JwtSignMethod method(String name, String key) {
        return JwtSignMethod.read(name, Optional.of(folder.resolve(key)), Optional.empty());
    }

    private static String part(byte[] bytes) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }

    private static String token(String key, String alg, String claims) throws Exception {
        var text = Stream.of("{'alg':'" + alg + "'}", claims)
                .map(it -> part(it.replace('\'', '"').getBytes(UTF_8)))
                .collect(Collectors.joining("."));
        return text + "." + part(sign(key, text.getBytes(UTF_8)));
    }

    /** RS256 with the RSA key, and HS256 with any other file. */
    private static byte[] sign(String key, byte[] text) throws Exception {
        var file = folder.resolve(key);
        if (key.equals("rsa")) {
            var signature = Signature.getInstance("SHA256withRSA");
            signature.initSign(Pem.privateKey(file));
            signature.update(text);
            return signature.sign();
        }
        var mac = Mac.getInstance("HmacSHA256");
        mac.init(new SecretKeySpec(Pem.bytes(file), "HmacSHA256"));
        return mac.doFinal(text);
    }

    @Test
    void aShortSharedSecretWorksAsInEtcd() throws Exception {
        Files.writeString(folder.resolve("short"), "secret");
        var tokens = new JwtTokens(method("HS256", "short"), TTL, time);

        assertThat(tokens.authenticate(token("short", "HS256", CLAIMS))).contains(ANN);
    }

    @ParameterizedTest
    @CsvSource({"RS256, rsa", "RS512, rsa", "PS256, rsa", "PS384, rsa", "ES256, ec", "HS384, ec"})
    void aJwtIsValidUntilItExpires(String name, String key) {
        var tokens = new JwtTokens(method(name, key), TTL, time);
        var token = tokens.issue("ann", 7).orElseThrow();
        time.advance(TTL);
        assertThat(tokens.authenticate(token)).contains(ANN);
        time.advance(Duration.ofSeconds(1));
        assertThat(tokens.authenticate(token)).isEmpty();
    }

    @Test
    void aJwtWithoutAnExpiryIsValidAsInEtcd() throws Exception {
        var tokens = new JwtTokens(method("RS256", "rsa"), TTL, time);
        assertThat(tokens.authenticate(token("rsa", "RS256", CLAIMS.replace("exp", "x"))))
                .contains(ANN);
    }

    @Test
    void aPublicKeyVerifiesButCannotIssue() throws Exception {
        var tokens = new JwtTokens(
                JwtSignMethod.read("RS256", Optional.empty(), Optional.of(folder.resolve("public"))), TTL, time);
        assertThat(tokens.authenticate(token("rsa", "RS256", CLAIMS))).contains(ANN);
        assertThat(tokens.issue("ann", 7)).isEmpty();
    }

    @Test
    @DisplayName("JWT without username or revision; future nbf; alg none; HS256 with the public key")
    void forgedTokensAreRejected() throws Exception {
        var rsa = method("RS256", "rsa");
        var tokens = new JwtTokens(rsa, TTL, time);
        assertThat(List.of(
                        token("rsa", "RS256", CLAIMS.replace("username", "x")),
                        token("rsa", "RS256", CLAIMS.replace("revision", "x")),
                        token("rsa", "RS256", CLAIMS.replace("}", ",'nbf':88888888888}")),
                        token("rsa", "RS256", CLAIMS.replace("99999999999", "'never'")),
                        token("rsa", "RS256", CLAIMS.replace("7", "'7'")),
                        token("rsa", "RS256", "["),
                        token("rsa", "none", CLAIMS),
                        token("rsa", "none", CLAIMS).replaceFirst("[^.]+$", ""),
                        token("public", "HS256", CLAIMS),
                        token("public", "RS256", CLAIMS),
                        "..",
                        "%.%.%",
                        "bnVsbA.e30.AA",
                        ""))
                .allSatisfy(it -> assertThat(tokens.authenticate(it)).isEmpty());
    }

    @Test
    void aKeyOfAnotherKindIsNamed() {
        assertThatThrownBy(() -> method("ES256", "rsa")).hasMessageContaining("rsa must be a key for ES256");
    }

    @Test
    void aSimpleTokenStaysValidWhileItIsUsed() {
        var tokens = new SimpleTokens(TTL, time);
        var letters = tokens.newSecret();
        tokens.register(new Command.LogIn(SimpleTokens.digest(letters), ANN));
        for (int i = 0; i < 3; i++) {
            time.advance(TTL.minusSeconds(1));
            assertThat(tokens.authenticate(letters + ".9")).contains(ANN);
        }
        assertThat(tokens.authenticate(tokens.newSecret() + ".9")).isEmpty();
        time.advance(TTL.plusSeconds(1));
        assertThat(tokens.authenticate(letters + ".9")).isEmpty();
    }
}
