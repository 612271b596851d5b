package turtlelab.summary;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** One class pattern and one method pattern of {@code -Dtest} or {@code -Dit.test}, in Surefire's syntax. */
record TestName(String classPattern, String methodPattern) {
    private static final String ANY = "*";

    /** Splits a list such as {@code WalTest,Quota*#a+b}. Exclusions and regular expressions are left to Surefire. */
    static List<TestName> parseList(String list) {
        var names = new ArrayList<TestName>();
        for (var item : list.replaceAll("\\s", "").split(",", -1)) {
            if (item.isEmpty() || item.startsWith("!") || item.startsWith("%regex[")) {
                continue;
            }
            var parts = item.split("#", 2);
            var methods = parts.length == 2 ? parts[1] : ANY;
            for (var method : methods.split("\\+", -1)) {
                names.add(new TestName(parts[0].isEmpty() ? ANY : parts[0], method));
            }
        }
        return names;
    }

    /** Whether it selects this top-level class, or a class nested in it. */
    boolean matchesClass(String qualifiedName) {
        var pattern = classPattern
                .replaceFirst("\\$.*|\\.(java|class)$", "")
                .replace('/', '.')
                .replace("**.", ANY);
        return matches("*." + pattern, "." + qualifiedName);
    }

    /** A report appends the parameters and the number of the invocation to a method's name. */
    boolean matchesMethod(String name) {
        var suffix = "(?s)[(\\[{].*";
        return matches(methodPattern.replaceFirst(suffix, ""), name.replaceFirst(suffix, ""));
    }

    boolean hasMethod() {
        return !methodPattern.equals(ANY);
    }

    private static boolean matches(String glob, String text) {
        return text.matches(Pattern.quote(glob).replace("*", "\\E.*\\Q").replace("?", "\\E.\\Q"));
    }

    @Override
    public String toString() {
        return hasMethod() ? classPattern + "#" + methodPattern : classPattern;
    }
}
