package turtlelab.features.browser;

import java.io.IOException;
import java.net.URI;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import turtlelab.common.fixture.FixedAddressLock;

/** A fixture of one lab, its view and a browser, reused by scenarios that need the same lab. */
final class BrowserFixture {
    private static @Nullable BrowserFixture present;

    private final FixedAddressLock seatAddresses = FixedAddressLock.acquire();
    private final ViewedLab lab = new ViewedLab();
    private final int turtles;
    private @Nullable Chromium chromium;
    private @Nullable URI address;

    private BrowserFixture(int turtles) throws IOException, InterruptedException {
        this.turtles = turtles;
    }

    /** Opens it with this many nodes; 0 means no running lab. */
    static synchronized void open(int turtles) throws IOException, InterruptedException {
        if (present == null || present.turtles != turtles || turtles == 0) {
            clear();
            present = new BrowserFixture(turtles);
            if (turtles > 0) {
                present.lab.run("up", "--nodes", String.valueOf(turtles));
            }
            present.address = present.lab.startView(0);
            present.chromium = Chromium.start();
        }
        present.page().open(present.address());
    }

    static synchronized BrowserFixture browserFixture() {
        return Optional.ofNullable(present).orElseThrow();
    }

    static synchronized void clear() throws IOException, InterruptedException {
        var ending = present;
        present = null;
        if (ending != null) {
            try (var _ = ending.chromium) {
                ending.lab.stopServers();
            } finally {
                try (var _ = ending.seatAddresses) {
                    ending.lab.run("down");
                }
            }
        }
    }

    static synchronized Optional<ViewPage> pageIfAny() {
        return Optional.ofNullable(present).filter(it -> it.chromium != null).map(BrowserFixture::page);
    }

    ViewedLab lab() {
        return lab;
    }

    Chromium chromium() {
        return Optional.ofNullable(chromium).orElseThrow();
    }

    ViewPage page() {
        return new ViewPage(chromium().driver());
    }

    /** The URL that the view printed last. */
    URI address() {
        return Optional.ofNullable(address).orElseThrow();
    }

    void startViewAgain() throws IOException {
        address = lab.startView(address().getPort());
    }
}
