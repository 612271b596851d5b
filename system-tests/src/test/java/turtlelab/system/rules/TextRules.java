package turtlelab.system.rules;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** Rules that need nothing but the lines of a file. */
final class TextRules {

    static final int MAX_LINES = 400;
    static final int MAX_COLUMNS = 120;

    /** Direct use of a clock, sleep or randomness that should be injected. */
    private static final Pattern NOT_INJECTED = Pattern.compile(
            "System\\.currentTimeMillis|System\\.nanoTime|Thread\\.sleep" + "|new Random\\(|Math\\.random");

    /** Tests may measure time and use seeded randomness, but never sleep. */
    private static final Pattern NOT_INJECTED_IN_TESTS =
            Pattern.compile("Thread\\.sleep|new Random\\(\\)|Math\\.random");

    private static final Pattern LEFTOVER = Pattern.compile("\\b(?:TO" + "DO|FIX" + "ME)\\b(?!:?\\s*\\(?#\\d)");

    private static final Pattern LAB_ADDRESS = Pattern.compile("\\b(?:10\\.0\\.0|10\\.10\\.10|192\\.168\\.56)\\.\\d");

    /** A wait of five seconds or more, whose length is a literal. */
    private static final Pattern UNSCALED_TIMEOUT = Pattern.compile(String.join(
            "|",
            "\\b(?:[5-9]|\\d\\d+), TimeUnit\\.SECONDS",
            "\\d, TimeUnit\\.MINUTES",
            "setSoTimeout\\([\\d_]{5,}",
            "Deadline\\.in\\(Duration\\.of[SM]\\w+\\(\\d+\\), Clock\\.SYSTEM"));

    /** The product's own addresses, in 127.0 and 127.1, also serve as mere text. */
    private static final Pattern NUMBERED_NETWORK = Pattern.compile("\\b127\\.(?![01]\\.|255\\.)(?:\\d+|%d)\\.");

    private static final Pattern REQUIRED_TEST_NAME = Pattern.compile("failIfNoSpecifiedTests>true");
    private static final Pattern SINGLE_MODULE_BUILD = Pattern.compile("mvnw(?!.* -am).* -pl [a-z]");

    private static final Pattern DEEP_INDENTATION = Pattern.compile("(?<=^ {40}) *\\S+");

    private TextRules() {}

    static List<RuleViolation> shortFile(SourceFile source) {
        var lines = source.lines().size();
        if (lines <= MAX_LINES || !(source.isJava() || source.isScript() || source.is("feature"))) return List.of();
        return List.of(source.violation(MAX_LINES + 1, lines + " lines in one file"));
    }

    /** An import cannot be broken; every other line can. */
    static List<RuleViolation> shortLines(SourceFile source) {
        if (!(source.isJava() || source.isScript())) return List.of();
        var findings = new ArrayList<RuleViolation>();
        var lines = source.lines();
        for (int i = 0; i < lines.size(); i++) {
            var line = lines.get(i);
            if (line.length() > MAX_COLUMNS && !line.startsWith("import "))
                findings.add(source.violation(i + 1, line.length() + " columns"));
        }
        return findings;
    }

    /** Only {@code base} and the benchmark may use the system clock or randomness. */
    static List<RuleViolation> injectedTimeAndRandomness(SourceFile source) {
        if (!source.isJava() || source.has("base") || source.has("bench")) return List.of();
        var code = JavaText.codeOf(source.text());
        return matches(source, code, source.isTest() ? NOT_INJECTED_IN_TESTS : NOT_INJECTED, "not handed in");
    }

    /** Tests obey {@code -Dlab.timeoutFactor}. */
    static List<RuleViolation> scaledTimeouts(SourceFile source) {
        if (!source.isJava() || !source.isTest() || source.has("example")) return List.of();
        var code = JavaText.codeOf(source.text());
        return matches(source, code, UNSCALED_TIMEOUT, "use TestTimeouts");
    }

    /** A network that a test numbers by hand collides with the same test in another checkout. */
    static List<RuleViolation> allocatedNetworks(SourceFile source) {
        if (!source.isJava() || !source.isTest()) return List.of();
        return matches(source, source.text(), NUMBERED_NETWORK, "use TestNetwork");
    }

    /** A module's tests need the modules below it, so those must be built, and must accept a name that they lack. */
    static List<RuleViolation> selectableTests(SourceFile source) {
        if (source.name().equals("pom.xml")) {
            return matches(source, source.text(), REQUIRED_TEST_NAME, "leave unknown names to TestNameCheck");
        }
        return matches(source, source.text(), SINGLE_MODULE_BUILD, "add -am");
    }

    static List<RuleViolation> shallowIndentation(SourceFile source) {
        if (!source.isJava()) return List.of();
        return matches(source, source.text(), DEEP_INDENTATION, "indented 40 columns; use a variable or a loop");
    }

    static List<RuleViolation> noLeftovers(SourceFile source) {
        if (source.is("md")) return List.of();
        return matches(source, source.text(), LEFTOVER, "without an issue number");
    }

    /** Lab addresses appear only in {@code lab.yaml}. */
    static List<RuleViolation> noLabAddress(SourceFile source) {
        if (!source.isMain()) return List.of();
        return matches(source, source.text(), LAB_ADDRESS, "an address of the lab");
    }

    private static List<RuleViolation> matches(SourceFile source, String text, Pattern pattern, String message) {
        var findings = new ArrayList<RuleViolation>();
        var lines = text.lines().toList();
        for (int i = 0; i < lines.size(); i++) {
            var matcher = pattern.matcher(lines.get(i));
            if (matcher.find()) findings.add(source.violation(i + 1, matcher.group() + ": " + message));
        }
        return findings;
    }
}
