package turtlelab.features.review;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Collectors;
import turtlelab.common.text.Printable;
import turtlelab.labctl.timeline.EtcdUse;

/** A program's uses of etcd as lines of text. */
public final class UsageText {
    private static final int MAX_LISTED = 3;

    private UsageText() {}

    /** One line for the uses that differ only in their keys. */
    public static List<String> describe(List<EtcdUse> uses) {
        var alike = new LinkedHashMap<String, List<EtcdUse>>();
        uses.forEach(it ->
                alike.computeIfAbsent(describeForm(it), _ -> new ArrayList<>()).add(it));
        var lines = new ArrayList<String>();
        alike.forEach((form, same) -> lines.add(Printable.line(form.formatted(listKeys(same)))));
        return lines;
    }

    private static String describeForm(EtcdUse use) {
        var often = use.isOngoing() ? "repeatedly" : "at its start";
        return switch (use.kind()) {
            case WATCH -> use.isOngoing() ? "It watches %s." : "It watched %s for a moment.";
            case DELETION_WATCH -> "It watches %s for deletions.";
            case LEASED_KEY ->
                use.isOngoing()
                        ? "It keeps %s alive by a lease (" + use.detail() + ")."
                        : "It has put %s on a lease that it has not renewed (" + use.detail() + ").";
            case WRITE -> "It writes %s " + often + " (" + use.detail() + ").";
            case READ -> "It reads %s " + often + ".";
            case SERIALIZABLE_READ -> "It reads %s " + often + " (serializable).";
            case LOGIN -> "It logs in.";
            case V2 -> "It uses the v2 API for %s.";
        };
    }

    static String listKeys(List<EtcdUse> uses) {
        var keys = uses.stream().flatMap(it -> it.keys().stream()).distinct().toList();
        var first = keys.stream().limit(MAX_LISTED).collect(Collectors.joining(", "));
        return keys.size() > MAX_LISTED ? "%s and %d more".formatted(first, keys.size() - MAX_LISTED) : first;
    }
}
