package turtlelab.join.tls.curve;

import java.security.Provider;
import java.security.Security;
import java.util.function.Supplier;

/** The provider that Java asks first. What it refuses, other curves for one, goes to Java's own. */
public final class QuickCurve extends Provider {
    static final String NAME = "QuickCurve";

    private static boolean isInstalled;

    private QuickCurve() {
        super(NAME, "1", "keys and signatures of P-256, by Bouncy Castle");
        offer("Signature", "SHA256withECDSA", Signatures::new);
        offer("KeyPairGenerator", "EC", KeyPairs::new);
    }

    /** For the whole process. It loads all of Java's providers, so only who needs it says so. */
    public static synchronized void install() {
        if (!isInstalled) {
            Security.insertProviderAt(new QuickCurve(), 1);
            isInstalled = true;
        }
    }

    private void offer(String type, String algorithm, Supplier<Object> maker) {
        putService(
                new Service(this, type, algorithm, NAME, null, null) {
                    @Override
                    public Object newInstance(Object parameter) {
                        return maker.get();
                    }
                });
    }
}
