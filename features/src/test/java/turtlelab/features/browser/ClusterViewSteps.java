package turtlelab.features.browser;

import static org.assertj.core.api.Assertions.assertThat;
import static turtlelab.features.browser.BrowserFixture.browserFixture;

import io.cucumber.java.en.Given;
import io.cucumber.java.en.Then;
import io.cucumber.java.en.When;
import java.io.IOException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;

/** Steps for the nodes on the page and the actions on them. */
public final class ClusterViewSteps {
    private static final int MAX_STEPS = 300;

    private ViewPage.Leader chosen = new ViewPage.Leader("", 0);

    @Given("a lab of {int} turtles is shown in a browser")
    public void aLabIsShown(int turtles) throws IOException, InterruptedException {
        BrowserFixture.open(turtles);
        allAreHealthy(turtles);
    }

    @Then("the page shows {int} healthy turtles, one of which leads")
    public void allAreHealthy(int turtles) {
        page().await(
                        turtles + " are healthy",
                        () -> shown(", healthy") == turtles && page().leader().isPresent());
    }

    @Then("the page shows {int} stopped turtles")
    public void areStopped(int turtles) {
        page().await(turtles + " are stopped", () -> shown(", stopped") == turtles);
    }

    @When("she chooses the leader")
    public void choosesTheLeader() {
        page().await("one leads", () -> {
            var leader = page().leader();
            chosen = leader.orElse(chosen);
            return leader.isPresent();
        });
        page().choose(chosen.name());
    }

    @When("she presses {string}")
    public void presses(String label) {
        page().press(label);
    }

    @When("she presses {string} and confirms")
    public void pressesAndConfirms(String label) {
        page().press(label);
        page().press("Do it");
    }

    @Then("she is told what would happen, beside {string} and its name")
    public void showsCommand(String command) {
        page().awaitText("#answer code", command + " " + chosen.name());
        assertThat(page().text("#answer p")).contains("new leader");
        page().await("it is drawn as it would be", () -> page().count(".turtle.doomed") == 1);
        assertThat(shown(chosen.name() + ", stopped")).isZero();
    }

    @Then("another turtle is shown to lead in a later term")
    public void anotherLeads() {
        page().await("another leads", this::isSucceeded);
        page().awaitText(".band.reign", "leads, term");
    }

    @Then("the old leader is shown as stopped, with its last known log")
    @Then("the old leader is shown as stopped, and its log as not known")
    public void isShownAsStopped() {
        page().await("it is stopped", () -> shown(chosen.name() + ", stopped") == 1);
        assertThat(page().text("#logs .stale"))
                .containsPattern(chosen.name() + "\\s+stopped")
                .contains("committed");
    }

    @Then("the arrow key leads her back to when the old leader led")
    public void goesBack() {
        page().await("the old leader is seen again", () -> {
            page().stepBack();
            page().awaitText("#corner", "ago");
            return page().leader().filter(chosen::equals).isPresent();
        });
    }

    @Then("{int} link(s) is/are shown as cut")
    public void linksAreCut(int links) {
        page().await(links + " cut links", () -> page().count(".link.cut:not(.maybe)") == links);
    }

    @Then("the old leader is shown to know no leader")
    public void isAlone() {
        page().await(
                        "it is alone",
                        () -> page().turtles().stream()
                                .filter(it -> it.startsWith(chosen.name() + ","))
                                .anyMatch(it -> it.contains(", unhealthy")));
    }

    @When("she puts {string} = {string} at the leader")
    public void puts(String key, String value) {
        page().fill("#key", key);
        page().fill("#value", value);
        page().await("the put is acknowledged", ClusterViewSteps::triesToPut);
    }

    /** On a busy machine the first one may time out. */
    private static boolean triesToPut() {
        page().leader().ifPresent(leader -> page().choose(leader.name()));
        page().press("Put");
        return page().isDone("#answer") && page().text("#answer p").equals("OK");
    }

    @Then("a get of {string} answers {string}")
    public void gets(String key, String answer) {
        page().fill("#key", key);
        page().await("the get is answered", () -> {
            page().pressNow("Get");
            return page().isDone("#answer");
        });
        assertThat(page().text("#answer p")).isEqualToNormalizingWhitespace(answer);
    }

    @Then("{int} links are shown as slow")
    public void linksAreSlow(int links) {
        page().await(links + " slow links", () -> page().count(".link.slow") == links);
    }

    @Then("the pace {string} makes time run at {string}")
    public void setsThePace(String label, String pace) {
        page().press(label);
        page().awaitText("#remark", "Time runs at " + pace);
        page().awaitText("#rates [aria-pressed=true]", label);
    }

    @Then("a message that she loses is held no more")
    public void dropsAMessage() {
        stepUntil(() -> !page().firstHeld().isEmpty());
        var first = page().firstHeld();
        page().press("Drop");
        page().awaitText("#time-answer[data-kind=done] code", "labctl time drop " + first);
        page().await("the message has gone", () -> !page().firstHeld().equals(first));
    }

    @When("she lets time go by hand")
    public void entersManualMode() {
        page().press("Manual");
        page().awaitText("#remark", "Time is paused");
    }

    @When("she lets one message after the other go until a vote is granted")
    public void stepsToAVote() {
        stepUntil(() -> page().text("#arrows .held .spoken").lines().anyMatch(ClusterViewSteps::isAVote));
    }

    @When("she lets one message after the other go until one has {string}")
    public void stepsToAField(String field) {
        stepUntil(() -> page().text("#arrows .held small").contains(field));
    }

    @Then("a candidate is shown, and messages wait on the links")
    public void messagesWait() {
        page().await("messages are drawn", () -> page().count(".message.held") > 0);
        page().await("a candidate", () -> shown(" of 5 votes") > 0);
    }

    @When("she lets one message after the other go until another turtle leads")
    public void stepsToALeader() {
        stepUntil(this::isSucceeded);
    }

    private static boolean isAVote(String message) {
        return message.startsWith("Held: RequestVote granted");
    }

    private void stepUntil(BooleanSupplier reached) {
        for (int steps = 0; !reached.getAsBoolean(); steps++) {
            assertThat(steps).as("steps").isLessThan(MAX_STEPS);
            var first = pressNextStep();
            page().await("the step is done", () -> page().count("[data-kind=waiting]") == 0);
            if (!first.isEmpty()) {
                page().await("the message has gone", () -> !page().firstHeld().equals(first));
            }
        }
    }

    /** Returns the message that it delivered, if any. One of a killed node may vanish meanwhile. */
    private static String pressNextStep() {
        var first = new AtomicReference<>("");
        page().await("a button for the next step", () -> {
            first.set(page().firstHeld());
            page().pressNow(first.get().isEmpty() ? "Advance time" : "Deliver");
            return true;
        });
        return first.get();
    }

    private boolean isSucceeded() {
        return page().leader()
                .filter(it -> !it.name().equals(chosen.name()) && it.term() > chosen.term())
                .isPresent();
    }

    private static long shown(String words) {
        return page().turtles().stream().filter(it -> it.contains(words)).count();
    }

    private static ViewPage page() {
        return browserFixture().page();
    }
}
