package turtlelab.features.browser;

import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.logging.Level;
import org.openqa.selenium.chrome.ChromeDriverService;
import org.openqa.selenium.chrome.ChromeOptions;
import org.openqa.selenium.logging.LogEntry;
import org.openqa.selenium.logging.LogType;
import org.openqa.selenium.logging.LoggingPreferences;
import org.openqa.selenium.remote.RemoteWebDriver;
import turtlelab.labctl.lab.ProgramLocator;

/** The host's Chromium. Browser and driver are given by path, so Selenium downloads neither. */
record Chromium(ChromeDriverService service, RemoteWebDriver driver) implements AutoCloseable {
    private static final JsonMapper JSON = new JsonMapper();

    /** The accessibility check can exceed WebDriver's 30 seconds. Selenium itself gives up after 180. */
    private static final Duration SCRIPT_TIMEOUT = Duration.ofSeconds(150);

    static boolean isInstalled() {
        return program("chromium").isPresent() && program("chromedriver").isPresent();
    }

    static Chromium start() throws IOException {
        var service = new ChromeDriverService.Builder()
                .usingDriverExecutable(program("chromedriver").orElseThrow().toFile())
                .usingAnyFreePort()
                .build();
        service.start();
        try {
            return new Chromium(service, new RemoteWebDriver(service.getUrl(), options(), false));
        } catch (RuntimeException e) {
            service.stop();
            throw e;
        }
    }

    /** Console messages since the last call: script errors and policy violations. */
    List<String> consoleErrors() {
        return log(LogType.BROWSER);
    }

    /** The URLs requested since the last call. */
    List<String> requests() throws IOException {
        var addresses = new ArrayList<String>();
        for (var line : log(LogType.PERFORMANCE)) {
            var message = JSON.readTree(line).path("message");
            if (message.path("method").asText().equals("Network.requestWillBeSent")) {
                addresses.add(message.at("/params/request/url").asText());
            }
        }
        return addresses;
    }

    @Override
    public void close() {
        try {
            driver.quit();
        } finally {
            service.stop();
        }
    }

    private List<String> log(String type) {
        return driver.manage().logs().get(type).getAll().stream()
                .map(LogEntry::getMessage)
                .toList();
    }

    private static ChromeOptions options() {
        var logs = new LoggingPreferences();
        logs.enable(LogType.BROWSER, Level.WARNING);
        logs.enable(LogType.PERFORMANCE, Level.INFO);
        var options =
                new ChromeOptions().setBinary(program("chromium").orElseThrow().toFile());
        options.setCapability(ChromeOptions.LOGGING_PREFS, logs);
        options.setScriptTimeout(SCRIPT_TIMEOUT);
        return options.addArguments(
                "--headless",
                "--no-sandbox", // CI is root; only our own page is opened
                "--disable-gpu",
                "--force-prefers-reduced-motion", // software rendering starves the nodes
                "--disable-dev-shm-usage",
                "--disable-lcd-text",
                // No name resolution and no proxy, so it cannot reach the network.
                "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.*, EXCLUDE 10.87.0.1",
                "--no-proxy-server",
                "--disable-background-networking",
                "--disable-component-update");
    }

    private static Optional<Path> program(String name) {
        return ProgramLocator.ofThisMachine(System.getenv()).onPath(name);
    }
}
