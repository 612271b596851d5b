package turtlelab.common.host;

import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The shell into which the user types what labctl prints. */
public enum UserShell {
    SH,
    POWERSHELL,
    CMD;

    /** Windows's shells give {@code %}, {@code @} and the comma a meaning, and none to the backslash. */
    private static final Pattern PLAIN_ON_WINDOWS = Pattern.compile("[A-Za-z0-9_./:=+\\\\-]+");

    private static final Pattern PLAIN = Pattern.compile("[A-Za-z0-9_./:=,@%+-]+");

    public static UserShell current() {
        return detect(HostSystem.current(), System.getenv());
    }

    static UserShell detect(HostSystem system, Map<String, String> environment) {
        if (system != HostSystem.WINDOWS || environment.containsKey("MSYSTEM")) { // Git Bash sets it
            return SH;
        }
        return CmdArguments.isCalledByProgram(environment) ? POWERSHELL : CMD;
    }

    /** The command line with these words. */
    public String join(List<String> words) {
        return words.stream().map(this::quote).collect(Collectors.joining(" "));
    }

    /** The spelling of one argument. */
    public String quote(String word) {
        if ((this == SH ? PLAIN : PLAIN_ON_WINDOWS).matcher(word).matches()) {
            return word;
        }
        return switch (this) {
            case SH -> "'" + word.replace("'", "'\\''") + "'";
            case POWERSHELL -> literal(word.replaceAll("(\\\\*)\"", "$1$1\\\\\""));
            case CMD -> '"' + word.replaceAll("(\\\\+)(?=\"|\\z)", "$1$1").replace("\"", "\"\"") + '"';
        };
    }

    /** PowerShell also ends a string at a typographic apostrophe. */
    private static String literal(String text) {
        return "'" + text.replaceAll("['‘’‚‛]", "$0$0") + "'";
    }

    /** The command that sets a variable for all later programs. */
    public String export(String name, String value) {
        return switch (this) {
            case SH -> "export " + name + "=" + quote(value);
            case POWERSHELL -> "$env:" + name + "=" + literal(value);
            case CMD -> "set \"" + name + "=" + value + '"';
        };
    }

    public String unset(String name) {
        return this == SH ? "unset " + name : export(name, "");
    }

    /** The line that runs a command with a variable. On Windows the variable stays set. */
    public String withVariable(String name, String value, String command) {
        return switch (this) {
            case SH -> name + "=" + quote(value) + " " + command;
            case POWERSHELL -> export(name, value) + "; " + command;
            case CMD -> export(name, value) + " && " + command;
        };
    }
}
