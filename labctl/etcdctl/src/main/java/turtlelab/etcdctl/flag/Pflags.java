package turtlelab.etcdctl.flag;

import java.util.Iterator;
import java.util.List;
import turtlelab.common.text.GoDuration;
import turtlelab.common.text.GoText;

/**
 * A flag parser like the v3 etcdctl's pflag: two dashes for names, one for shorthands, which may be
 * combined. Flags may appear anywhere; {@code --} ends them.
 */
public final class Pflags {

    private final List<FlagSpec> known;

    public Pflags(List<FlagSpec> known) {
        this.known = known;
    }

    /**
     * Parses the arguments.
     *
     * @throws GoFlagException if one is invalid
     */
    public ParsedFlags parse(List<String> args) {
        var flags = new ParsedFlags();
        for (var rest = args.iterator(); rest.hasNext(); ) {
            var arg = rest.next();
            if (arg.equals("--")) {
                rest.forEachRemaining(flags::add);
            } else if (arg.startsWith("--")) {
                readName(arg, rest, flags);
            } else if (arg.startsWith("-") && !arg.equals("-")) {
                readLetters(arg, rest, flags);
            } else {
                flags.add(arg);
            }
        }
        return flags;
    }

    private void readName(String arg, Iterator<String> rest, ParsedFlags flags) {
        int end = arg.indexOf('=');
        var name = end < 0 ? arg.substring(2) : arg.substring(2, end);
        var flag = known.stream()
                .filter(it -> it.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new GoFlagException("unknown flag: --" + name));
        if (end >= 0) {
            put(flags, flag, arg.substring(end + 1));
        } else if (!flag.takesAValue()) {
            put(flags, flag, "true");
        } else if (rest.hasNext()) {
            put(flags, flag, rest.next());
        } else {
            throw new GoFlagException("flag needs an argument: --" + name);
        }
    }

    private void readLetters(String arg, Iterator<String> rest, ParsedFlags flags) {
        for (int i = 1; i < arg.length(); i++) {
            var flag = withLetter(arg.charAt(i), arg.substring(i));
            var after = arg.substring(i + 1);
            if (after.startsWith("=")) {
                put(flags, flag, after.substring(1));
                return;
            }
            if (!flag.takesAValue()) {
                put(flags, flag, "true");
                continue;
            }
            if (after.isEmpty() && !rest.hasNext()) {
                throw new GoFlagException(
                        "flag needs an argument: '%c' in -%c".formatted(flag.letter(), flag.letter()));
            }
            put(flags, flag, after.isEmpty() ? rest.next() : after);
            return;
        }
    }

    private FlagSpec withLetter(char letter, String letters) {
        return known.stream()
                .filter(it -> it.letter() == letter)
                .findFirst()
                .orElseThrow(
                        () -> new GoFlagException("unknown shorthand flag: '%c' in -%s".formatted(letter, letters)));
    }

    private static void put(ParsedFlags flags, FlagSpec flag, String value) {
        var error = error(flag, value);
        if (!error.isEmpty()) {
            var name = flag.letter() == FlagSpec.NO_LETTER ? "" : "-" + flag.letter() + ", ";
            throw new GoFlagException(
                    "invalid argument \"%s\" for \"%s--%s\" flag: %s".formatted(value, name, flag.name(), error));
        }
        flags.put(flag, value);
    }

    /** What is wrong with a value of this flag, empty when nothing is. */
    static String error(FlagSpec flag, String value) {
        return switch (flag.kind()) {
            case TEXT, TEXTS -> "";
            case SWITCH ->
                GoText.parseBool(value).isPresent()
                        ? ""
                        : "strconv.ParseBool: parsing \"" + value + "\": invalid syntax";
            case NUMBER -> GoFlags.isNumber(value) ? "" : "strconv.ParseInt: parsing \"" + value + "\": invalid syntax";
            case DURATION -> GoDuration.parse(value).isPresent() ? "" : "time: " + durationError(value);
        };
    }

    private static String durationError(String value) {
        var form =
                value.matches("[-+]?[\\d.]*\\d[\\d.]*") ? "missing unit in duration \"%s\"" : "invalid duration \"%s\"";
        return form.formatted(value);
    }
}
