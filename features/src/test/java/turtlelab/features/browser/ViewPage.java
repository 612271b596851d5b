package turtlelab.features.browser;

import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.openqa.selenium.By;
import org.openqa.selenium.Dimension;
import org.openqa.selenium.ElementNotInteractableException;
import org.openqa.selenium.Keys;
import org.openqa.selenium.NoSuchElementException;
import org.openqa.selenium.OutputType;
import org.openqa.selenium.StaleElementReferenceException;
import org.openqa.selenium.WebElement;
import org.openqa.selenium.interactions.Actions;
import org.openqa.selenium.remote.RemoteWebDriver;
import org.openqa.selenium.support.ui.FluentWait;
import turtlelab.common.base.TestTimeouts;

/** The page object of the view. Nodes are read by their accessibility labels. */
record ViewPage(RemoteWebDriver driver) {
    /** The longest wait is for a lesson, whose set-up restarts the lab and runs many commands. */
    private static final Duration TIMEOUT = TestTimeouts.ofSeconds(240);

    private static final int WIDTH = 1360;
    private static final int HEIGHT = 800;

    /** A node that reports itself as leader. */
    record Leader(String name, long term) {}

    void open(URI address) {
        visit(address);
        resize(WIDTH, HEIGHT);
        await("the page is connected", () -> text("#corner").matches("live|.* lag"));
    }

    /** Sets the size of the page's area, which is smaller than the window. */
    void resize(int width, int height) {
        var window = driver.manage().window();
        var outer = window.getSize();
        window.setSize(new Dimension(
                outer.width + width - number("innerWidth"), outer.height + height - number("innerHeight")));
        await("the new size", () -> number("innerWidth") == width && number("innerHeight") == height);
    }

    private int number(String expression) {
        return Integer.parseInt(all("html", expression).getFirst());
    }

    void visit(URI address) {
        driver.get("about:blank");
        driver.get(address.toString());
    }

    /** The text of the matching elements, one line each. */
    String text(String selector) {
        return String.join("\n", all(selector, "it.innerText ?? it.textContent"));
    }

    /** The height in pixels of the smallest matching element; 0 if there is none. */
    double minHeight(String selector) {
        return all(selector, "it.getBoundingClientRect().height").stream()
                .mapToDouble(Double::parseDouble)
                .min()
                .orElse(0);
    }

    int count(String selector) {
        return driver.findElements(By.cssSelector(selector)).size();
    }

    /** Each such as {@code turtle1, follower, term 2, follows turtle3, healthy}. */
    List<String> turtles() {
        return all(".turtle > title", "it.textContent");
    }

    /** The leader, if there is exactly one. */
    Optional<Leader> leader() {
        var leaders = turtles().stream()
                .map(it -> List.of(it.split(", ", -1)))
                .filter(it -> it.get(1).equals("leader"))
                .map(it -> new Leader(it.get(0), Long.parseLong(it.get(2).substring(5))))
                .toList();
        return leaders.size() == 1 ? Optional.of(leaders.getFirst()) : Optional.empty();
    }

    /** The number of the held message that would be delivered next. */
    String firstHeld() {
        return all("#arrows .held", "it.dataset.number").stream().findFirst().orElse("");
    }

    void choose(String turtle) {
        closeMenu();
        driver.findElement(By.cssSelector("[data-name='" + turtle + "'] .term")).click();
        awaitText("#chosen", turtle);
    }

    /** Opens the actions of the chosen turtle. */
    void openMenu() {
        if (count("#deeds:popover-open") == 0) {
            choose(text("#chosen"));
            await("its menu", () -> count("#deeds:popover-open") == 1);
        }
    }

    private void closeMenu() {
        if (count("#deeds:popover-open") > 0) {
            driver.findElement(By.tagName("h1")).click();
        }
    }

    /** Waits until a button is enabled and presses it. The label may omit what follows a colon. */
    void press(String label) {
        await("a button " + label, () -> {
            pressNow(label);
            return true;
        });
    }

    /** Waits for the matching element with this index, and clicks it. */
    void click(String selector, int index) {
        await(selector, () -> {
            var found = driver.findElements(By.cssSelector(selector)).stream()
                    .skip(index)
                    .findFirst();
            found.ifPresent(WebElement::click);
            return found.isPresent();
        });
    }

    /** For use within {@link #await}, which retries if there is no such button. */
    void pressNow(String label) {
        if (all("#deeds button", "it.textContent").contains(label)) {
            openMenu();
        } else {
            closeMenu();
        }
        var path = "//button[(. = '%s' or starts-with(., '%s:')) and not(@aria-disabled = 'true')]";
        driver.findElements(By.xpath(path.replace("%s", label))).stream()
                .filter(WebElement::isDisplayed)
                .findFirst()
                .orElseThrow(() -> new NoSuchElementException(label))
                .click();
    }

    /** Waits until this element shows an action's result; returns whether it succeeded. */
    boolean isDone(String place) {
        await("an answer", () -> count(".setting-up, " + place + "[data-kind=waiting]") == 0);
        // The lesson clears its answer when the action has led to another step.
        return count(place + ":is([data-kind=done], #lesson-answer[data-kind=''])") == 1;
    }

    /** Confirms the previewed action on a node, if offered; returns whether it succeeded. */
    boolean confirm() {
        if (!isDone("#answer") && text("#answer button").lines().anyMatch("Do it"::equals)) {
            press("Do it");
        }
        return isDone("#answer");
    }

    void fill(String selector, String text) {
        var field = driver.findElement(By.cssSelector(selector));
        field.clear();
        field.sendKeys(text);
    }

    void pressKey(CharSequence key) {
        new Actions(driver).sendKeys(key).perform();
    }

    /** Goes to the previous event, and waits until the page has drawn it. */
    void stepBack() {
        var before = shownTime();
        pressKey(Keys.ARROW_LEFT);
        await("an earlier event", () -> !shownTime().equals(before));
    }

    private String shownTime() {
        return all("#needle", "it.dataset.time").getFirst();
    }

    void awaitText(String selector, String wanted) {
        await(selector + " shows " + wanted, () -> text(selector).contains(wanted));
    }

    void await(String what, BooleanSupplier holds) {
        new FluentWait<>(holds)
                .withTimeout(TIMEOUT)
                .pollingEvery(Duration.ofMillis(200))
                .ignoring(NoSuchElementException.class, StaleElementReferenceException.class)
                .ignoring(ElementNotInteractableException.class)
                .withMessage(() -> what + "; the page says:\n" + turtles() + "\n" + text("body"))
                .until(BooleanSupplier::getAsBoolean);
    }

    byte[] screenshot() {
        return driver.getScreenshotAs(OutputType.BYTES);
    }

    /** Uses one call, because the page may be redrawn between two. */
    private List<String> all(String selector, String expression) {
        var script = "return [...document.querySelectorAll(arguments[0])].map(it => " + expression + ")";
        return driver.executeScript(script, selector) instanceof List<?> found
                ? found.stream().map(String::valueOf).toList()
                : List.of();
    }
}
