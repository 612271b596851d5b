package turtlelab.node.app.security;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import turtlelab.common.fixture.TestNetwork;
import turtlelab.node.app.TestNode;
import turtlelab.node.auth.PasswordHasher;

/** The field {@code hashedPassword} of etcd 3.5 never leaves an account with an empty password. */
class HashedPasswordIT {
    @TempDir
    private Path directory;

    @Test
    void aBcryptHashSetsThePasswordAndAnyOtherValueIsRejected() throws Exception {
        var hash = base64(new PasswordHasher(new SecureRandom(), 4).hash("secret"));
        try (var node = new TestNode(directory, TestNetwork.allocate(), 1)) {
            node.start(node.entry(), "--bcrypt-cost=4");
            node.awaitHealth();
            node.v3("/auth/user/add", json("root", "password", "old"));
            node.v3("/auth/user/changepw", json("root", "hashedPassword", hash));
            node.v3("/auth/user/add", json("ada", "hashedPassword", hash));
            for (var invalid : List.of("not base64", base64("not bcrypt"))) {
                assertThat(node.v3("/auth/user/changepw", json("ada", "hashedPassword", invalid)))
                        .contains("invalid auth management");
            }
            node.v3("/auth/user/grant", "{\"user\":\"root\",\"role\":\"root\"}");
            node.v3("/auth/enable", "{}");

            for (var user : List.of("root", "ada")) {
                assertThat(node.v3("/auth/authenticate", json(user, "password", "")))
                        .contains("authentication failed");
                assertThat(node.v3("/auth/authenticate", json(user, "password", "secret")))
                        .contains("\"token\"");
            }
        }
    }

    private static String json(String user, String field, String value) {
        return "{\"name\":\"%s\",\"%s\":\"%s\"}".formatted(user, field, value);
    }

    private static String base64(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
    }
}
