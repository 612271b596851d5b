package turtlelab.system.operator;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import turtlelab.common.flags.FlagKind;
import turtlelab.common.flags.NodeFlag;
import turtlelab.common.flags.NodeFlags;

/**
 * A generator of valid, invalid and removed values for any flag of {@link NodeFlags}. No value makes a node use an
 * address outside the test's network or a path outside its folder.
 *
 * @param scheme that of the lab's URLs
 * @param host an unused address of the test's network
 * @param folder a place in the test's folder
 */
record SettingValues(String scheme, String host, Path folder) {
    /** The groups and flags of features that ask DNS or choose their own addresses. They are never turned on. */
    private static final Pattern OUTWARD = Pattern.compile("(?i)discovery|joining|automatic|tracing|proxy");

    private static final String INVALID = "wrong";

    /** The values of a flag, where an empty one stands for the removal of its line. */
    List<Optional<String>> of(NodeFlag flag, boolean isSet) {
        var values = new ArrayList<Optional<String>>();
        // The default of data-dir is a template, which the removal of the line covers.
        if (!flag.defaultText().contains("$")) {
            values.add(Optional.of(flag.defaultText()
                    .replace("http://localhost", scheme + "://localhost")
                    .replace("localhost", host)));
        }
        if (!reachesOutward(flag)) {
            values.add(Optional.of(changedValue(flag)));
        }
        if (flag.kind() != FlagKind.TEXT && flag.kind() != FlagKind.LIST) {
            values.add(Optional.of(flag.name().endsWith("-urls") ? host + ":2379" : INVALID));
        }
        if (isSet && !flag.defaultText().contains("localhost")) {
            values.add(Optional.empty());
        }
        return values;
    }

    /** A value of the flag's kind that is not its default. For text, that is a path at which there is no file. */
    private String changedValue(NodeFlag flag) {
        return switch (flag.kind()) {
            case TEXT, LIST -> folder.resolve("new-" + flag.name()).toString();
            case BOOL -> String.valueOf(!Boolean.parseBoolean(flag.defaultText()));
            case UINT -> String.valueOf(Math.max(1, 5 * Long.parseLong(flag.defaultText())));
            case INT -> "8000000";
            case DURATION -> "7s";
            case URLS, ORIGINS -> "%s://%s:2390".formatted(scheme, host);
            case CLIENT_URLS -> "%s://%s:2389".formatted(scheme, host);
            case CLUSTER_STATE -> "existing";
            case FALLBACK -> "exit";
            case PROXY -> "off";
        };
    }

    private static boolean reachesOutward(NodeFlag flag) {
        return NodeFlags.groups().stream()
                .filter(it -> it.flags().contains(flag))
                .anyMatch(it -> OUTWARD.matcher(it.title() + " " + flag.name()).find());
    }
}
