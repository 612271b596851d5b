package turtlelab.features.browser;

import static org.assertj.core.api.Assertions.assertThat;
import static turtlelab.features.browser.BrowserFixture.browserFixture;

import io.cucumber.java.en.Then;
import io.cucumber.java.en.When;
import java.io.IOException;
import org.openqa.selenium.By;
import turtlelab.classroom.lesson.MarkdownHtml;

/** Steps for the lesson list, the lesson panel and the incident panel. */
public final class LessonSteps {
    private static final String ANSWER = "#lesson-answer";

    @When("she picks {string} from the list")
    public void picks(String name) {
        page().press("Lessons");
        var button = "button[title='" + name + "']";
        page().await("the list is drawn", () -> page().count("#tracks button") > 0);
        if (page().count("#tracks " + button) == 0) {
            page().click("#course-list summary", 0);
        }
        page().click(".tracks " + button, 0);
    }

    @When("she agrees to replace the lab, warned that it {string}")
    public void replaces(String warning) {
        page().awaitText("#course-answer[data-kind=unsafe]", warning);
        assertThat(page().text("#course-answer")).doesNotContain("--replace");
        page().press("Replace the lab");
    }

    @Then("it starts")
    public void starts() {
        assertSucceeds("#course-answer");
        page().await("it is set up", () -> page().count(".setting-up") == 0);
    }

    /** Uses neither the keyboard nor Solve, and skips no step. */
    @Then("she completes {string} by clicks alone")
    public void completes(String name) throws IOException {
        picks(name);
        starts();
        theLessonSays("Step 1 of");
        int steps = page().count("#steps button");
        for (int step = 1; step <= steps; step++) {
            theLessonSays("Step " + step + " of");
            page().await("it is set up", () -> page().count(".setting-up") == 0);
            completeStep();
            if (step < steps) {
                page().press("Next");
                assertSucceeds(ANSWER);
            }
        }
        theLessonSays("The lesson is done.");
        assertThat(page().driver().findElement(By.id("strips")).getSize().width)
                .as("the width of the logs")
                .isGreaterThan(200);
        Screenshots.save("lesson-" + name, page());
    }

    private void completeStep() {
        if (page().count("#prediction:not([hidden])") > 0) {
            predicts();
        }
        revealCommands();
        for (int i = 0; i < page().count(".command"); i++) {
            page().click(".command > button", i);
            page().await("the command has run", () -> page().count(".output[data-kind=waiting]") == 0);
        }
        for (int i = 0; i < page().count("#choices button"); i++) {
            page().click("#choices button", i);
            if (page().isDone(ANSWER)) {
                break;
            }
        }
        page().awaitText("#unmet.met", "is done.");
    }

    /** A step that states a goal has its commands in its last hint. */
    private static void revealCommands() {
        while (page().count(".command, #choices button") == 0) {
            int shown = page().count("#hints *");
            page().press("Hint");
            page().await("a further hint is shown", () -> page().count("#hints *") > shown);
        }
    }

    @Then("the lesson says {string}")
    public void theLessonSays(String text) {
        page().awaitText("#lesson", text);
    }

    @Then("the incident panel says {string}")
    public void theIncidentSays(String text) {
        page().awaitText("#incident:not([hidden])", text);
    }

    @When("she resets the lesson, warned that {string}")
    public void resets(String warning) {
        page().press("Reset");
        page().awaitText(ANSWER + "[data-kind=unsafe]", warning);
        page().press("Do it");
        assertSucceeds(ANSWER);
    }

    @When("she predicts the first answer")
    public void predicts() {
        page().click("#prediction button", 0);
        page().await("it is noted", () -> page().count("#prediction [aria-pressed=true]") == 1);
    }

    @When("she has the step solved")
    public void solves() {
        page().press("Solve");
        page().press("Do it");
        assertSucceeds(ANSWER);
    }

    @When("she has step {int} solved")
    public void solvesStep(int step) {
        theLessonSays("Step " + step + " of");
        solves();
        theLessonSays("is done.");
    }

    @Then("a lesson's text {string} would be shown as {string}")
    public void isRendered(String text, String html) {
        assertThat(MarkdownHtml.of(text)).isEqualToIgnoringNewLines(html);
    }

    private static void assertSucceeds(String place) {
        assertThat(page().isDone(place)).as(() -> page().text(place)).isTrue();
    }

    private static ViewPage page() {
        return browserFixture().page();
    }
}
