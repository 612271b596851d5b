package turtlelab.common.base;

import static turtlelab.common.fixture.Eventually.eventually;

import java.net.InetAddress;
import java.net.ServerSocket;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * A JUnit extension for integration tests whose addresses cannot be allocated, such as those of seats, published ports
 * and namespaces. Only one such class runs on a machine at a time. The lock is a listening port, so it holds across
 * checkouts and users, and is released however the JVM ends.
 */
public final class FixedAddressLock implements BeforeAllCallback {
    /** The address of the lock. No lab has a node there. */
    private static final InetAddress HOST = InetAddress.ofLiteral("127.0.0.254");

    private static final int PORT = 2378;

    @Override
    public void beforeAll(ExtensionContext context) {
        var lock = eventually(
                "no other test uses fixed addresses",
                TestTimeouts.ofSeconds(600),
                () -> new ServerSocket(PORT, 1, HOST),
                ServerSocket::isBound);
        // JUnit closes the values of the store after the last test of the class.
        context.getStore(ExtensionContext.Namespace.create(FixedAddressLock.class))
                .put("lock", lock);
    }
}
