package turtlelab.features.browser;

import static turtlelab.features.browser.BrowserFixture.browserFixture;

import io.cucumber.java.en.Then;
import io.cucumber.java.en.When;
import java.io.IOException;

/** Steps for the trainer's page. The only participant uses the fixture's lab. */
public final class RoomSteps {

    @When("a teacher opens a room and its page")
    public void opens() throws IOException {
        page().visit(browserFixture().lab().startRoom());
        page().await("the code is shown", () -> page().text("#code").contains("-"));
    }

    @When("{string} joins as the page says, and asks {string}")
    public void joins(String name, String question) throws IOException, InterruptedException {
        var lab = browserFixture().lab();
        var code = page().text("#code");
        lab.run("room", "join", page().text("#address"), "--code", code, "--name", name);
        lab.run("room", "help", question);
    }

    @Then("the seats show {string}")
    public void seatsShow(String text) {
        page().awaitText("#table", text);
    }

    @When("the teacher answers {string}")
    public void answers(String text) {
        page().press("Message");
        page().fill("#text", text);
        page().press("Send");
        page().awaitText("#outcome", "Sent to seat 87");
    }

    @Then("no hand is up")
    public void noHandIsUp() {
        page().await("no hand is up", () -> page().count("#table .raised") == 0);
    }

    @Then("the learner reads {string} above her lesson")
    public void reads(String text) {
        page().open(browserFixture().address());
        page().awaitText("#notice", text);
    }

    private static ViewPage page() {
        return browserFixture().page();
    }
}
