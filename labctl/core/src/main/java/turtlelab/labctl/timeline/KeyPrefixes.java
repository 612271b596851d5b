package turtlelab.labctl.timeline;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.regex.Pattern;
import turtlelab.labctl.fault.traffic.KeyRange;

/** The prefixes by which a program's keys are named in a feature. They must fit its next run, too. */
public final class KeyPrefixes {
    /** A part of a name that looks generated, or a character that a step cannot quote. */
    private static final Pattern UNSTABLE = Pattern.compile(
            "(?<![^/])[0-9]+(?![^/])|(?=[0-9a-fA-F]{0,5}[0-9])[0-9a-fA-F]{6}|[0-9]{4}|[^ -~]|[\"'\\\\]");

    private KeyPrefixes() {}

    /** The prefix of a range, or the folder of a key, without what may differ from run to run. */
    static String findStable(KeyRange range) {
        var text = range.commonPrefix();
        if (!range.coversPrefix()) {
            text = text.lastIndexOf('/') > 0 ? findFolder(text) : text.replaceFirst("(?s)[0-9].*", "");
        }
        var unstable = UNSTABLE.matcher(text);
        if (!unstable.find()) {
            return text;
        }
        var before = text.substring(0, unstable.start());
        return before.lastIndexOf('/') > 0 ? findFolder(before) : before.replaceFirst("[0-9a-fA-F]+$", "");
    }

    private static String findFolder(String key) {
        return key.substring(0, key.lastIndexOf('/') + 1);
    }

    /** At most this many prefixes that cover the given ones, and are as long as that allows. */
    public static List<String> merge(Collection<String> prefixes, int most) {
        int depth = prefixes.stream().mapToInt(String::length).max().orElse(0);
        var merged = shorten(prefixes, depth);
        while (merged.size() > most && depth > 0) {
            merged = shorten(prefixes, --depth);
        }
        return merged;
    }

    private static List<String> shorten(Collection<String> prefixes, int folders) {
        var kept = new ArrayList<String>();
        for (var prefix :
                prefixes.stream().map(it -> keepFolders(it, folders)).sorted().toList()) {
            if (kept.isEmpty() || !prefix.startsWith(kept.getLast())) {
                kept.add(prefix);
            }
        }
        return kept;
    }

    private static String keepFolders(String prefix, int folders) {
        int end = 0;
        for (int i = 0; i < folders; i++) {
            end = prefix.indexOf('/', Math.max(end, 1)) + 1;
            if (end == 0) {
                return prefix;
            }
        }
        return prefix.substring(0, end);
    }
}
