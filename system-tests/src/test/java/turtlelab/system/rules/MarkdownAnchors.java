package turtlelab.system.rules;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/** A generator of the anchors that GitHub gives to Markdown headings. */
final class MarkdownAnchors {

    private static final Pattern HEADING = Pattern.compile("(?m)^#{1,6} +(.*?)[ #]*$");
    private static final Pattern BLOCK = Pattern.compile("(?ms)^ *(```+|~~~+).*?^ *\\1 *$");

    private MarkdownAnchors() {}

    /** Anchors are lower case with dashes; repeated headings are numbered. */
    static Set<String> anchors(String document) {
        var anchors = new HashSet<String>();
        Map<String, Integer> seen = new HashMap<>();
        var headings = HEADING.matcher(BLOCK.matcher(document).replaceAll(""));
        while (headings.find()) {
            var anchor = anchor(headings.group(1));
            int before = seen.merge(anchor, 1, Integer::sum) - 1;
            anchors.add(before == 0 ? anchor : anchor + "-" + before);
        }
        return anchors;
    }

    private static String anchor(String heading) {
        return heading.replaceAll("]\\([^)]*\\)", "")
                .toLowerCase(Locale.ROOT)
                .replaceAll("[^\\p{L}\\p{N}_ -]", "")
                .replace(' ', '-');
    }
}
