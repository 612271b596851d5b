package turtlelab.features.browser;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static turtlelab.features.browser.BrowserFixture.browserFixture;

import io.cucumber.java.en.Then;
import io.cucumber.java.en.When;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Steps for screen sizes and accessibility. */
public final class UsabilitySteps {
    private static final Map<String, String> PARTS = Map.of(
            "the answer",
            "#answer p",
            "the latest event",
            "#moments li",
            "the logs",
            "#logs",
            "the graphs",
            "#graphs",
            "the task",
            "#intro",
            "the actions",
            "#hands",
            "the held message",
            "#arrows .held",
            "the explanation",
            "#explanation",
            "the announcement",
            "#announcements",
            "the overwritten entry",
            ".overwritten");

    private static final String AXE = """
            ;const rules = { "label-content-name-mismatch": { enabled: true } };
            return axe.run({ rules, preload: false, resultTypes: ["violations"] })
              .then(({ violations }) => violations
                .filter(({ impact }) => impact === "serious" || impact === "critical")
                .flatMap(({ id, nodes }) => nodes.map(({ html }) => `${id}: ${html}`)));
            """;

    private static final String IS_IN_SIGHT = """
            return new Promise((done) => new IntersectionObserver(([seen], observer) => {
              observer.disconnect();
              done(seen.intersectionRatio > 0.95);
            }).observe(document.querySelector(arguments[0])));
            """;

    /** An empty text is left out, because its box is a point at the origin of its label, where nothing is drawn. */
    private static final String OVERLAPS = """
            const boxes = [...document.querySelectorAll(".turtle :is(.label text:not(:empty), .shell)")]
              .map((it) => [it.closest(".turtle").dataset.name, it.getBoundingClientRect()]);
            return boxes.flatMap(([one, a]) => boxes
              .filter(([other, b]) => one < other && a.left < b.right && b.left < a.right
                && a.top < b.bottom && b.top < a.bottom)
              .map(([other]) => `${one} and ${other}`));
            """;

    private static final String CROSSINGS = """
        const points = [...document.querySelectorAll(".link line")].flatMap((line) => Array.from({ length: 41 },
          (_, i) => line.getPointAtLength((line.getTotalLength() * i) / 40).matrixTransform(line.getScreenCTM())));
        return [...document.querySelectorAll(".label text")].filter((label) => {
          const { left, right, top, bottom } = label.getBoundingClientRect();
          return points.some(({ x, y }) => left < x && x < right && top < y && y < bottom);
        }).map((label) => label.textContent);
        """;

    @When("the window has {int} by {int} pixels")
    public void resizes(int width, int height) {
        page().resize(width, height);
    }

    @Then("she sees without scrolling: {}")
    public void sees(String parts) {
        for (var part : parts.split(", ", -1)) {
            var selector = Objects.requireNonNull(PARTS.get(part), part);
            page().await(
                            part + " in sight",
                            () -> Boolean.TRUE.equals(page().driver().executeScript(IS_IN_SIGHT, selector)));
        }
    }

    /** WCAG asks for targets of 24 pixels; a line of text that is 11 pixels high has letters of about 9. */
    static void awaitLargeTurtles(ViewPage page) {
        page.await(
                "large turtles", () -> page.minHeight(".turtle .shell") >= 24 && page.minHeight(".turtle .name") >= 11);
    }

    @Then("no label covers another turtle")
    public void nothingOverlaps() {
        assertThat(page().driver().executeScript(OVERLAPS)).isEqualTo(List.of());
        assertThat(page().driver().executeScript(CROSSINGS))
                .as("labels on links")
                .isEqualTo(List.of());
    }

    @Then("axe-core finds nothing serious")
    public void isAccessible() throws IOException {
        assertAccessible(page());
    }

    static void assertAccessible(ViewPage page) throws IOException {
        try (var axe = Objects.requireNonNull(UsabilitySteps.class.getResourceAsStream("/axe.min.js"))) {
            var script = new String(axe.readAllBytes(), UTF_8) + AXE;
            assertThat(page.driver().executeScript(script)).isEqualTo(List.of());
        }
    }

    private static ViewPage page() {
        return browserFixture().page();
    }
}
