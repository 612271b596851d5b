package turtlelab.classroom.command;

import java.net.URL;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import turtlelab.common.text.GoDuration;

/** What a flag's value or an operand may be. A lesson is exempt from the limits that protect a shared machine. */
enum ValueRule {
    /** Never allowed. */
    NO,
    /** It is only sent or compared, and names nothing. */
    ANY,
    /** A name, number or duration: no path and no URL. */
    WORD,
    /** A key that is written. The keys of automatic clustering hold addresses. */
    KEY,
    /** A v2 value. Discovery reads peer URLs from such values. */
    VALUE,
    /** A number of nodes or clients. */
    COUNT,
    /** A duration, or a number of seconds, of at most five minutes. */
    BRIEF,
    /** A built-in script, and no file. */
    SCRIPT,
    /** Addresses of the lab, each with its port. */
    ADDRESS,
    /** The same, each with a member's name. */
    MEMBERS,
    FILE,
    CERTIFICATE,
    /** The one program that a lesson on upgrades offers. */
    BINARY,
    /** A flag of the nodes that only tunes them. */
    SETTING,
    /** A word without a slash, where a path would select a file. */
    NAME,
    /** A name, or an address of the lab. */
    HOST,
    /** The local driver. */
    LOCAL,
    /** A domain that cannot exist outside a lab. */
    TEST_DOMAIN,
    /** An output format of kubectl, and no template file. */
    FORMAT,
    /** A path of the Kubernetes API, with config maps or secrets. */
    API_PATH;

    private static final List<String> SETTINGS = List.of(
            "auto-compaction-mode",
            "auto-compaction-retention",
            "election-timeout",
            "enable-v2",
            "heartbeat-interval",
            "log-level",
            "max-learners",
            "max-txn-ops",
            "pre-vote",
            "quota-backend-bytes",
            "snapshot-count",
            "strict-reconfig-check");
    private static final Pattern URL = Pattern.compile("[a-zA-Z]*://[^,\\s]*");

    /** Throws {@link RefusedLineException} unless the value of this flag or operand is allowed. */
    void check(String what, String value, LessonScope scope, CommandProfile profile) {
        if (profile == CommandProfile.LESSON) {
            checkInLesson(what, value, scope);
        } else {
            check(what, value, scope);
        }
    }

    private void checkInLesson(String what, String value, LessonScope scope) {
        switch (this) {
            case WORD, KEY, VALUE, COUNT, BRIEF -> {}
            case ADDRESS, MEMBERS -> scope.checkAddresses(value);
            case FILE -> scope.checkFile(value);
            case CERTIFICATE -> scope.checkCertificate(value);
            case SCRIPT -> {
                if (!value.matches("[a-z0-9-]+")) {
                    scope.checkFile(value);
                }
            }
            case SETTING -> {
                var parts = value.replaceFirst("^turtle\\d:", "").split("=", 2);
                scope.checkSetting(parts[0], parts.length > 1 ? parts[1] : "");
            }
            default -> check(what, value, scope);
        }
    }

    private void check(String what, String value, LessonScope scope) {
        switch (this) {
            case NO -> throw new RefusedLineException(what + " is not allowed here");
            case ANY -> {}
            case WORD ->
                require(
                        value.matches("[/|]|([\\w+-][\\w.,@%+-]*)?"),
                        what + " takes a plain word here, and no path or URL");
            case KEY ->
                require(
                        !value.replaceAll("[\"']", "").matches("(?s).*/(_mgmt|_lab)/.*"),
                        "the keys of automatic clustering are changed with `labctl auto` here");
            case VALUE -> URL.matcher(value).results().forEach(it -> ADDRESS.check(what, it.group(), scope));
            case COUNT ->
                require(
                        value.matches("[0-" + AllowList.MAX_NODES + "]"),
                        what + " is at most " + AllowList.MAX_NODES + " here");
            case BRIEF -> require(isBrief(value), what + " is a duration of at most 5m here");
            case SCRIPT -> require(value.matches("[a-z0-9,-]+"), what + " can only be built in here");
            case MEMBERS -> ADDRESS.check(what, value.replaceAll("(^|,)[\\w.-]+=", "$1"), scope);
            case ADDRESS ->
                explain(
                        () -> checkAddresses(value, scope),
                        "'%s' is not an address of your lab with its port: see `labctl config`".formatted(value));
            case FILE ->
                explain(
                        () -> scope.checkFile(value),
                        "'%s' is outside your folder: use a plain name, such as backup.db".formatted(value));
            case CERTIFICATE ->
                explain(
                        () -> scope.checkCertificate(value),
                        "'%s' is not a certificate of your lab: they are in %s".formatted(value, scope.certs()));
            case BINARY ->
                require(scope.binaries().contains(value), what + " can only be the etcd that the lesson names");
            case SETTING -> checkSetting(what, value);
            case NAME -> require(!value.contains("/"), what + " takes a name here, and no path");
            case HOST -> checkHost(value, scope);
            case LOCAL -> require(value.equals("local"), what + " can only be local here");
            case TEST_DOMAIN -> require(value.endsWith(".test"), what + " must end in .test here");
            case FORMAT ->
                require(
                        value.matches("[a-z]+|(jsonpath|custom-columns)=.*"),
                        what + " takes a format such as json here");
            case API_PATH ->
                require(
                        value.matches("/api/v1/namespaces/[a-z-]+/(configmaps|secrets)[\\w?=&/-]*"),
                        what + " can only read config maps and secrets here");
        }
    }

    private static void checkHost(String value, LessonScope scope) {
        if (value.matches("(?s).*[.:].*") && !value.matches("\\{\\w+\\.(id|name)}")) {
            scope.checkAddresses(value);
        }
    }

    private static boolean isBrief(String value) {
        return GoDuration.parse(value.matches("[0-9]+") ? value + "s" : value)
                .filter(it -> it.compareTo(Duration.ofMinutes(5)) <= 0)
                .isPresent();
    }

    private static void checkSetting(String what, String value) {
        require(
                value.matches("([\\w-]+:)?(%s)=[\\w.]*".formatted(String.join("|", SETTINGS))),
                what + " can change only " + String.join(", ", SETTINGS));
    }

    private static void checkAddresses(String list, LessonScope scope) {
        for (var item : list.split(",", -1)) {
            require(item.matches("(https?://)?[\\w.]+:[0-9]+(/.*)?"), "no port");
        }
        scope.checkAddresses(list);
    }

    private static void require(boolean isAllowed, String why) {
        if (!isAllowed) {
            throw new RefusedLineException(why);
        }
    }

    /** The scope's own advice is meant for the author of a lesson. */
    private static void explain(Runnable check, String why) {
        try {
            check.run();
        } catch (RefusedLineException _) {
            throw new RefusedLineException(why);
        }
    }
}
