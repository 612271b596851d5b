package turtlelab.features.browser;

import static turtlelab.features.browser.BrowserFixture.browserFixture;

import io.cucumber.java.en.Then;
import io.cucumber.java.en.When;
import java.util.function.BooleanSupplier;
import org.openqa.selenium.By;

/**
 * Steps for actions on one follower. On a busy host the leader may change and the cluster may
 * reject changes for a while, so they retry as a user would.
 */
public final class FollowerSteps {
    private String chosen = "";

    @When("she chooses a follower")
    public void choosesAFollower() {
        page().await("one follows", () -> {
            page().turtles().stream()
                    .filter(it -> it.contains(", follower"))
                    .findFirst()
                    .ifPresent(it -> chosen = it.substring(0, it.indexOf(',')));
            return !chosen.isEmpty();
        });
        page().choose(chosen);
    }

    @When("she has {string} done")
    public void hasDone(String label) {
        page().await(label + " is done", () -> tries(label));
    }

    @Then("{string} makes it {string}")
    public void makesIt(String label, String state) {
        BooleanSupplier isSo = () -> page().turtles().stream()
                .filter(it -> it.startsWith(chosen + ","))
                .anyMatch(it -> it.contains(", " + state));
        page().await(label + " is done", () -> isSo.getAsBoolean() || tries(label));
        page().await(chosen + " is " + state, isSo);
    }

    /** The leader may change before the view shows it, so retries stop only when the view does. */
    @Then("{string} makes it the leader")
    public void makesItLead(String label) {
        page().await(chosen + " leads", () -> {
            if (!leads()) {
                tries(label);
            }
            return leads();
        });
    }

    @When("she cuts it from one other turtle")
    public void cutsALink() {
        page().await("the cut is done", () -> {
            page().openMenu();
            var last = By.cssSelector("#deeds option:last-child");
            page().driver().findElement(last).click();
            return page().confirm();
        });
    }

    private boolean leads() {
        return page().leader().filter(it -> it.name().equals(chosen)).isPresent();
    }

    private static boolean tries(String label) {
        page().pressNow(label);
        return page().confirm();
    }

    private static ViewPage page() {
        return browserFixture().page();
    }
}
