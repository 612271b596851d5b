package turtlelab.features.browser;

import static org.assertj.core.api.Assertions.assertThat;

import io.cucumber.java.After;
import io.cucumber.java.en.Given;
import io.cucumber.java.en.Then;
import io.cucumber.java.en.When;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Assumptions;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;
import turtlelab.common.base.TestTimeouts;
import turtlelab.common.fixture.FixedAddressLock;
import turtlelab.drivers.exec.FileTree;
import turtlelab.drivers.exec.LocalShell;
import turtlelab.drivers.exec.ShellCommand;
import turtlelab.features.fixture.ClassHost;

/**
 * Steps for a hosted class. Its server is in a network namespace; each participant has a browser.
 */
public final class HostedClassSteps {
    private static final String NAMESPACE = "turtle-class";
    private static final String SERVER = "10.87.0.1";
    private static final LocalShell SHELL = new LocalShell(TestTimeouts.ofSeconds(30));

    private final Map<String, Chromium> browsers = new LinkedHashMap<>();
    private final Deque<AutoCloseable> cleanups = new ArrayDeque<>();
    private ClassHost host;
    private ViewPage page;

    @Given("a trainer hosts a class in another network namespace")
    public void hosts() throws IOException, InterruptedException {
        Assumptions.assumeTrue(System.getProperty("user.name").equals("root"), "skipped: namespaces need root");
        BrowserFixture.clear();
        cleanups.push(FixedAddressLock.acquire());
        var folder = Files.createTempDirectory("class");
        cleanups.push(() -> FileTree.remove(folder));
        ip("netns add " + NAMESPACE);
        cleanups.push(() -> ip("netns del " + NAMESPACE));
        ip("link add class0 type veth peer name class1 netns " + NAMESPACE);
        ip("addr add 10.87.0.2/30 dev class0");
        ip("link set class0 up");
        for (var it : List.of("addr add " + SERVER + "/30 dev class1", "link set class1 up", "link set lo up")) {
            ip("-n " + NAMESPACE + " " + it);
        }
        var serve = "labctl room serve --no-open --host-labs --agenda half-day --listen " + SERVER;
        host = new ClassHost(folder, "ip netns exec " + NAMESPACE + " " + serve);
        cleanups.push(host);
        assertThat(host.output()).contains("Traffic is not encrypted");
    }

    private static void ip(String arguments) {
        SHELL.expect(ShellCommand.of(("ip " + arguments).split(" ", -1)));
    }

    private void openBrowser(String name, URI address) throws IOException {
        if (!browsers.containsKey(name)) {
            browsers.put(name, Chromium.start());
            cleanups.push(browsers.get(name));
        }
        page = new ViewPage(browsers.get(name).driver());
        page.visit(address);
        page.resize(1366, 650);
    }

    @When("{word} opens the link, and takes a seat")
    public void joins(String name) throws IOException {
        openBrowser(name, host.link());
        page.click("#name", 0);
        page.fill("#name", name);
        page.press("Take a seat");
        page.click("#line", 0);
    }

    @When("{word} opens the link again")
    public void returns(String name) throws IOException {
        openBrowser(name, host.link());
        page.click("#line", 0);
    }

    @When("the tab is closed")
    public void closesTab() {
        page.driver().get("about:blank");
    }

    @When("the server is killed, and started again")
    public void restarts() throws IOException, InterruptedException {
        host.killAndRestart();
    }

    @When("the participant types {string}")
    public void types(String line) {
        int before = page.count("#transcript .typed");
        page.fill("#line", line + Keys.ENTER);
        page.await(
                line + " has run",
                () -> page.count("#transcript .typed") > before && page.count("#transcript .running") == 0);
    }

    @When("the participant types the commands of step {int}")
    public void typesStep(int step) {
        page.awaitText("#lesson", "Step " + step + " of");
        page.await("it is set up", () -> page.count(".setting-up") == 0);
        page.text("#lesson .command > code").lines().forEach(this::types);
    }

    @When("the participant types the commands in the hints")
    public void typesHints() {
        page.await("a hint has commands", () -> page.count("#hints .command") > 0);
        page.text("#hints .command > code").lines().forEach(this::types);
    }

    @When("the participant answers with what matches {string}")
    public void answers(String pattern) {
        var found = Pattern.compile(pattern)
                .matcher(page.text("#transcript"))
                .results()
                .toList();
        types("labctl lesson answer " + found.getLast().group(1));
    }

    @When("the participant presses {string}")
    public void presses(String label) {
        page.press(label);
    }

    @Then("the cluster is readable, and the command box is from {int} to {int} pixels high")
    public void fitsTheLaptop(int least, int most) throws IOException {
        page.await("the box's size", () -> page.minHeight("#console") >= least && page.minHeight("#console") <= most);
        Screenshots.save("hosted-laptop-" + page.count(".turtle") + "-" + least, page);
        UsabilitySteps.awaitLargeTurtles(page);
        UsabilitySteps.assertAccessible(page);
    }

    @When("the participant goes on")
    public void goesOn() {
        page.awaitText("#lesson", "This step is done.");
        types("labctl lesson next");
    }

    @Then("Tab completes {string} to {string}")
    public void completes(String begun, String whole) {
        page.fill("#line", begun + Keys.TAB);
        page.await(
                whole,
                () -> whole.equals(page.driver().findElement(By.id("line")).getDomProperty("value")));
    }

    @Then("the participant reads {string}")
    public void reads(String text) throws IOException {
        page.awaitText("body", text);
        Screenshots.save("hosted-" + browsers.size(), page);
    }

    @Then("the trainer projects the tally {string}, and then reveals {string}")
    public void projects(String tally, String revealed) throws IOException {
        openBrowser("Ada", host.trainersPage());
        page.click("button[aria-label^=Project]", 0);
        page.awaitText(".projected-tally", tally);
        assertThat(page.text(".projected-tally")).doesNotContain("(correct)");
        page.click(".projected-tally button[aria-label^=Reveal]", 0);
        page.awaitText(".projected-tally", revealed);
        Screenshots.save("hosted-tally", page);
    }

    @Then("the trainer sees {int} seats that are done, and opens the view of the last")
    public void trainerSees(int seats) throws IOException {
        openBrowser("Ada", host.trainersPage());
        page.await("all are done", () -> page.text("#table").split("\\bdone\\b", -1).length > seats);
        Screenshots.save("hosted-room", page);
        var first = page.driver().getWindowHandle();
        page.click("#table button[value=view]", seats - 1);
        page.await("a second tab", () -> page.driver().getWindowHandles().size() == 2);
        page.driver().getWindowHandles().stream()
                .filter(it -> !it.equals(first))
                .forEach(page.driver().switchTo()::window);
        page.awaitText("#transcript", "snapshot restore");
    }

    @After("@hosted")
    public void clean() throws Exception {
        if (!cleanups.isEmpty()) {
            try (var _ = cleanups.removeLast()) {
                clean();
            }
        }
    }
}
