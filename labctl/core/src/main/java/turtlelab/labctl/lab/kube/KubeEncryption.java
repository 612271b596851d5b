package turtlelab.labctl.lab.kube;

import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.List;
import turtlelab.common.tls.Pem;
import turtlelab.labctl.lab.LabFolder;

/** The encryption of Secrets at rest. The lab keeps the key as long as its data, so it outlives {@code kube down}. */
public record KubeEncryption(LabFolder lab) {
    private static final String SAVED_KEY = "kube-encryption-key";
    private static final int KEY_BYTES = 32;

    /** The first provider writes. The second reads the Secrets that were written before. */
    private static final String CONFIGURATION = """
            apiVersion: apiserver.config.k8s.io/v1
            kind: EncryptionConfiguration
            resources:
              - resources: [secrets]
                providers:
                  - aescbc:
                      keys: [{name: key1, secret: "%s"}]
                  - identity: {}
            """;

    /** The configuration as it may be shown. */
    public static String describe() {
        return CONFIGURATION.formatted("32 RANDOM BYTES IN BASE64");
    }

    boolean isEnabled() {
        return lab.saved(SAVED_KEY).isPresent();
    }

    void enable() {
        var key = new byte[KEY_BYTES];
        new SecureRandom().nextBytes(key);
        lab.save(SAVED_KEY, Base64.getEncoder().encodeToString(key));
    }

    /** Writes the configuration into this folder, and returns the flags that name it; none without encryption. */
    List<String> install(Path folder) {
        var key = lab.saved(SAVED_KEY);
        if (key.isEmpty()) {
            return List.of();
        }
        var file = folder.resolve("encryption.yaml");
        Pem.write(file, CONFIGURATION.formatted(key.get()));
        return List.of("--encryption-provider-config=" + file);
    }
}
