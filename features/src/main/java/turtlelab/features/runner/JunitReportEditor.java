package turtlelab.features.runner;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import javax.xml.transform.TransformerException;
import javax.xml.transform.TransformerFactory;
import javax.xml.transform.dom.DOMSource;
import javax.xml.transform.stream.StreamResult;
import org.w3c.dom.Element;
import org.xml.sax.SAXException;
import turtlelab.common.text.Printable;
import turtlelab.features.review.ReviewLine;
import turtlelab.features.steps.ScenarioHooks;

/** An editor that adds to Cucumber's JUnit XML what a CI server's page would otherwise lack. */
final class JunitReportEditor {
    private JunitReportEditor() {}

    /** Adds what was tested and the seed to the suite, the excerpt to each failure, and the outages to the others. */
    static void edit(Path file, RunSummary summary) throws IOException {
        try {
            var document = DocumentBuilderFactory.newDefaultInstance()
                    .newDocumentBuilder()
                    .parse(file.toFile());
            var suite = document.getDocumentElement();
            var properties = suite.insertBefore(document.createElement("properties"), suite.getFirstChild());
            for (var entry :
                    List.of(Map.entry("tested", summary.tested()), Map.entry("seed", String.valueOf(summary.seed())))) {
                var property = document.createElement("property");
                property.setAttribute("name", entry.getKey());
                property.setAttribute("value", entry.getValue());
                properties.appendChild(property);
            }
            var cases = suite.getElementsByTagName("testcase");
            for (int i = 0; i < cases.getLength(); i++) {
                var result = summary.results().get(i);
                append(
                        (Element) cases.item(i),
                        "failure",
                        result.excerpt().isEmpty() ? "" : ScenarioHooks.EXCERPT + result.excerpt());
                append((Element) cases.item(i), "system-out", String.join("\n", result.outages()));
                addAssessment((Element) cases.item(i), summary.review().findLine(result));
            }
            addUntested(suite, summary.review());
            try (var out = Files.newOutputStream(file)) {
                TransformerFactory.newDefaultInstance()
                        .newTransformer()
                        .transform(new DOMSource(document), new StreamResult(out));
            }
        } catch (ParserConfigurationException | SAXException | TransformerException e) {
            throw new IOException("cannot complete " + file + ": " + e.getMessage(), e);
        }
    }

    private static void addAssessment(Element testCase, Optional<ReviewLine> line) {
        for (var child : List.of("failure", "skipped", "system-out")) {
            line.ifPresent(it -> append(
                    testCase, child, it.assessment().verdict().label() + "\n" + String.join("\n", it.explain())));
        }
    }

    /** An obligation without a scenario becomes a skipped test, so that a CI server lists it too. */
    private static void addUntested(Element suite, Review review) {
        for (var line : review.lines()) {
            if (line.scenario().isEmpty()) {
                var testCase = suite.getOwnerDocument().createElement("testcase");
                testCase.setAttribute("classname", "Obligations without a scenario");
                testCase.setAttribute("name", toValidXml(Printable.line(line.obligation())));
                testCase.appendChild(suite.getOwnerDocument().createElement("skipped"));
                addAssessment((Element) suite.appendChild(testCase), Optional.of(line));
                for (var count : List.of("tests", "skipped")) {
                    suite.setAttribute(count, String.valueOf(Integer.parseInt(suite.getAttribute(count)) + 1));
                }
            }
        }
    }

    /** XML has no such characters. */
    private static String toValidXml(String text) {
        return text.replaceAll("[\\x{FFFE}\\x{FFFF}]", "?");
    }

    private static void append(Element testCase, String child, String text) {
        var element = testCase.getElementsByTagName(child).item(0);
        if (element != null && !text.isEmpty()) {
            element.appendChild(testCase.getOwnerDocument().createTextNode(toValidXml(text) + "\n"));
        }
    }
}
