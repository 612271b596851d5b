package turtlelab.join.tls.curve;

import java.security.InvalidAlgorithmParameterException;
import java.security.InvalidParameterException;
import java.security.KeyPair;
import java.security.KeyPairGeneratorSpi;
import java.security.SecureRandom;
import java.security.spec.AlgorithmParameterSpec;
import org.bouncycastle.crypto.generators.ECKeyPairGenerator;
import org.bouncycastle.crypto.params.ECKeyGenerationParameters;
import org.jspecify.annotations.Nullable;

/** New keys, for those who name P-256. At every exception Java turns to its next provider. */
final class KeyPairs extends KeyPairGeneratorSpi {
    private static final String ONLY = "only for P-256, by its name";

    private @Nullable ECKeyPairGenerator generator;

    @Override
    public void initialize(int bits, SecureRandom chance) {
        throw new InvalidParameterException(ONLY);
    }

    @Override
    public void initialize(AlgorithmParameterSpec curve, SecureRandom chance)
            throws InvalidAlgorithmParameterException {
        if (!P256.isMeantBy(curve)) {
            throw new InvalidAlgorithmParameterException(ONLY);
        }
        generator = new ECKeyPairGenerator();
        generator.init(new ECKeyGenerationParameters(P256.DOMAIN, chance));
    }

    @Override
    public KeyPair generateKeyPair() {
        if (generator == null) {
            throw new IllegalStateException(ONLY);
        }
        return P256.asJavas(generator.generateKeyPair());
    }
}
