package turtlelab.node.app.host;

import java.util.Optional;
import java.util.concurrent.CountDownLatch;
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
