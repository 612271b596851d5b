package turtlelab.features.browser;

import io.cucumber.java.After;
import io.cucumber.java.AfterAll;
import io.cucumber.java.Before;
import io.cucumber.java.Scenario;
import java.io.IOException;
import org.junit.jupiter.api.Assumptions;

/** Cucumber hooks that enable browser scenarios and clean up after them. */
public final class BrowserHooks {

    /** They bring their own lab, so another engine, driver or TLS would only repeat them. */
    @Before(value = "@in-a-browser", order = 1)
    public void assumeEnabled() {
        Assumptions.assumeFalse(Boolean.getBoolean("lab.tls"), "skipped: played without TLS");
        Assumptions.assumeTrue(Chromium.isInstalled(), "not installed: chromium, chromedriver");
    }

    /** A passing scenario leaves its lab reusable, unless a tag says otherwise. */
    @After("@in-a-browser")
    public void discardAfterFailure(Scenario scenario) throws IOException, InterruptedException {
        if (scenario.isFailed()) {
            try {
                var page = BrowserFixture.pageIfAny();
                if (page.isPresent()) {
                    Screenshots.save("failure-" + scenario.getLine(), page.get());
                }
            } finally {
                BrowserFixture.clear();
            }
        }
    }

    /** Runs after the failure screenshot: hooks of a lower order run later. */
    @After(value = "@uses-up-its-lab", order = 1)
    public void discardUsedLab() throws IOException, InterruptedException {
        BrowserFixture.clear();
    }

    @AfterAll
    public static void closeFixture() throws IOException, InterruptedException {
        BrowserFixture.clear();
    }
}
