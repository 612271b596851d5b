package turtlelab.features.browser;

import static org.assertj.core.api.Assertions.assertThat;
import static turtlelab.features.browser.BrowserFixture.browserFixture;

import io.cucumber.java.en.Given;
import io.cucumber.java.en.Then;
import io.cucumber.java.en.When;
import java.io.IOException;
import java.util.List;
import org.openqa.selenium.By;

/** Steps for the page as a whole: its text, its server and the lesson panel. */
public final class PageSteps {
    private static final int MAX_BYTES = 300_000;
    private static final int RIGHT_TO_LEFT = 0x202e;

    @Given("no lab is up, and the view is open in a browser")
    public void noLab() throws IOException, InterruptedException {
        BrowserFixture.open(0);
    }

    @Then("the page is pictured as {string}")
    public void takesScreenshot(String name) throws IOException {
        // Checks such as axe-core block the page, which it then reports as lag.
        page().await("the page has caught up", () -> !page().text("#corner").endsWith(" lag"));
        Screenshots.save(name, page());
    }

    @When("she puts a key with the sign that turns text around")
    public void putsARightToLeftKey() {
        page().fill("#key", "a" + Character.toString(RIGHT_TO_LEFT) + "b");
        page().press("Put");
    }

    @Then("the latest keys show {string}")
    public void keysShow(String text) {
        page().awaitText("#keys", text);
    }

    @Then("no text has become an element")
    public void noTextIsMarkup() {
        assertThat(page().count("body img, body script, main b")).isZero();
    }

    @Then("the token has left the address bar")
    public void theTokenIsGone() {
        assertThat(page().driver().getCurrentUrl()).endsWith("/").doesNotContain("token");
        assertThat(page().driver().manage().getCookies()).isEmpty();
    }

    @Then("all files of the page together have less than 300 kB")
    public void isSmall() {
        var script = """
                return performance.getEntries().filter((it) => it.initiatorType !== "fetch")
                  .reduce((sum, it) => sum + (it.decodedBodySize ?? 0), 0);
                """;
        assertThat((Long) page().driver().executeScript(script)).isBetween(1L, (long) MAX_BYTES);
    }

    @Then("the browser has reported nothing and asked no other host")
    public void isClean() throws IOException {
        var own = "http://" + browserFixture().address().getAuthority() + "/";
        var chromium = browserFixture().chromium();
        assertThat(chromium.consoleErrors())
                .allMatch(it -> it.startsWith(own + "events - Failed") || it.startsWith(own + "console/poll - Failed"));
        assertThat(chromium.requests())
                .contains(own + "events")
                .filteredOn(it -> it.startsWith("http") || it.startsWith("ws"))
                .allMatch(it -> it.startsWith(own));
    }

    @When("labctl view ends")
    public void theViewEnds() throws InterruptedException {
        browserFixture().lab().stopServers();
    }

    @Then("the page turns grey and says since when it has no news")
    public void turnsGrey() {
        page().awaitText("body.lost #lost", "Disconnected since");
    }

    @When("somebody types {string}")
    public void types(String command) throws IOException, InterruptedException {
        var words = List.of(command.split(" ", -1));
        browserFixture().lab().run(words.subList(1, words.size()).toArray(String[]::new));
    }

    @When("labctl view starts again")
    public void theViewStarts() throws IOException {
        browserFixture().startViewAgain();
    }

    @Then("the page is live again by itself")
    public void isLiveAgain() {
        page().await("the page is live", () -> page().count("body.lost") == 0);
    }

    @Then("the graphs show fsync time, leader changes and database size")
    public void graphsShow() {
        page().awaitText("#fsyncMillis", " ms at turtle");
        page().awaitText("#leaderChanges", " turtle");
        page().awaitText("#dbBytes", "B at turtle");
    }

    @Then("the page says {string}")
    public void says(String text) {
        page().awaitText("body", text);
    }

    @Then("the page does not say {string}")
    public void doesNotSay(String text) {
        assertThat(page().text("body")).doesNotContain(text);
    }

    @When("she selects {string}")
    public void selects(String option) {
        page().driver().findElement(By.xpath("//option[. = '" + option + "']")).click();
    }

    private static ViewPage page() {
        return browserFixture().page();
    }
}
