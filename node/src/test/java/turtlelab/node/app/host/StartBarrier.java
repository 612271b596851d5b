package turtlelab.node.app.host;

import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import turtlelab.common.client.ClientCredentials;
import turtlelab.node.app.auto.ServerLauncher;

/** A barrier between a host and its launcher: no server starts while it is closed. */
final class StartBarrier {
    private volatile CountDownLatch latch = new CountDownLatch(0);

    void block() {
        latch = new CountDownLatch(1);
    }

    void open() {
        latch.countDown();
    }

    ServerLauncher wrap(ServerLauncher serverLauncher) {
        return new ServerLauncher() {
            @Override
            public ClientCredentials credentials() throws IOException {
                return serverLauncher.credentials();
            }

            @Override
            public boolean hasData() throws Exception {
                return serverLauncher.hasData();
            }

            @Override
            public Server start(StartMode startMode) throws Exception {
                latch.await();
                return serverLauncher.start(startMode);
            }

            @Override
            public Optional<String> archiveData() throws Exception {
                return serverLauncher.archiveData();
            }
        };
    }
}
