package turtlelab.features.browser;

import static org.assertj.core.api.Assertions.assertThat;
import static turtlelab.features.browser.BrowserFixture.browserFixture;

import io.cucumber.java.en.Then;
import io.cucumber.java.en.When;
import java.io.IOException;
import java.nio.file.Path;
import java.util.function.BooleanSupplier;
import org.openqa.selenium.By;

/** Steps for the stage of slow motion, and for its replay. */
public final class StageSteps {
    private static final int MAX_STEPS = 300;

    @When("she clicks on {word}")
    public void chooses(String turtle) {
        page().choose(turtle);
    }

    @When("she answers {string}")
    public void answers(String choice) {
        page().press(choice);
        page().awaitText("#unmet.met", "is done.");
    }

    @When("she delivers {string}")
    public void delivers(String message) {
        var row = "#arrows .held[title^='%s']".formatted(message);
        page().await("the last move is done", () -> page().count("#time-answer[data-kind=waiting]") == 0);
        page().click(row + " button", 0);
        assertThat(page().isDone("#time-answer"))
                .as(() -> page().text("#time-answer"))
                .isTrue();
    }

    @When("she delivers all messages until the stage announces {string}")
    public void deliversUntil(String text) {
        for (int round = 0; !awaitAnnouncementOrMessage(text); round++) {
            assertThat(round).as("rounds").isLessThan(MAX_STEPS);
            page().press("Deliver all");
            assertThat(page().isDone("#time-answer")).isTrue();
        }
    }

    /** Returns whether the text is announced, which can take a moment after the last delivery. */
    private static boolean awaitAnnouncementOrMessage(String text) {
        BooleanSupplier isAnnounced = () -> page().text("#announcements").contains(text);
        page().await(
                        text + ", or a held message",
                        () -> isAnnounced.getAsBoolean() || page().count("#arrows .held") > 0);
        return isAnnounced.getAsBoolean();
    }

    @Then("the stage announces {string}")
    public void announces(String text) {
        page().awaitText("#announcements", text);
    }

    @Then("the log of {word} shows {string}")
    public void logShows(String turtle, String text) {
        page().await(
                        turtle + " has " + text,
                        () -> page().driver()
                                .findElement(By.xpath("//*[@id='logs']//tr[starts-with(th, '%s')]".formatted(turtle)))
                                .getText()
                                .replaceAll("\\s+", " ")
                                .contains(text));
    }

    @When("she confirms for the lesson")
    public void confirms() {
        page().press("Do it");
        assertThat(page().isDone("#lesson-answer"))
                .as(() -> page().text("#lesson-answer"))
                .isTrue();
    }

    @When("she undoes her last move")
    public void undoes() {
        page().press("Undo");
        assertThat(page().isDone("#lesson-answer"))
                .as(() -> page().text("#lesson-answer"))
                .isTrue();
    }

    @When("she goes back to before {string}")
    public void undoesFrom(String message) {
        page().click("#arrows li[title^='%s'] .undo".formatted(message), 0);
        assertThat(page().isDone("#lesson-answer"))
                .as(() -> page().text("#lesson-answer"))
                .isTrue();
    }

    @When("she exports the run, and opens the file with networking off")
    public void opensTheReplay() throws IOException, InterruptedException {
        var file = Path.of("target", "replay.html").toAbsolutePath();
        var lab = browserFixture().lab();
        lab.run("view", "--export", file.toString());
        lab.run("lesson", "stop");
        lab.stopServers();
        page().driver().get("about:blank");
        var _ = browserFixture().chromium().requests();
        var _ = browserFixture().chromium().consoleErrors();
        page().visit(file.toUri());
    }

    @Then("{string} leads to {string}")
    public void stepsUntil(String button, String text) {
        for (int step = 0; !page().text("#announcements").contains(text); step++) {
            assertThat(step).as("steps").isLessThan(MAX_STEPS);
            page().pressNow(button);
        }
    }

    @Then("the replay has asked for nothing, and reported no error")
    public void isSelfContained() throws IOException {
        var chromium = browserFixture().chromium();
        assertThat(chromium.consoleErrors()).isEmpty();
        assertThat(chromium.requests())
                .isNotEmpty()
                .allMatch(it -> it.startsWith("data:") || it.endsWith("/replay.html"));
    }

    private static ViewPage page() {
        return browserFixture().page();
    }
}
