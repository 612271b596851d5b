package turtlelab.etcdctl.flag;

import java.util.List;
import turtlelab.common.text.GoDuration;
import turtlelab.common.text.GoText;

/**
 * A flag parser like the v2 etcdctl's: one dash or two, and short forms are ordinary names. Flags
 * may appear anywhere; {@code --} ends them.
 */
public final class GoFlags {

    private final List<FlagSpec> known;

    public GoFlags(List<FlagSpec> known) {
        this.known = known;
    }

    /**
     * Parses the arguments.
     *
     * @throws GoFlagException if one is invalid
     */
    public ParsedFlags parse(List<String> args) {
        return parse(args, Integer.MAX_VALUE);
    }

    /**
     * Parses the arguments.
     *
     * @param ownArgs after this many positional arguments, the next one starts a child command,
     *     whose flags are not parsed
     * @throws GoFlagException if one is invalid
     */
    public ParsedFlags parse(List<String> args, int ownArgs) {
        var flags = new ParsedFlags();
        for (int i = 0; i < args.size(); i++) {
            var arg = args.get(i);
            boolean isPositional = !arg.startsWith("-") || arg.equals("-");
            boolean isChild = isPositional && flags.args().size() >= ownArgs;
            if (arg.equals("--") || isChild) {
                args.subList(isChild ? i : i + 1, args.size()).forEach(flags::add);
                return flags;
            }
            if (isPositional) {
                flags.add(arg);
                continue;
            }
            var name = arg.replaceFirst("^--?", "");
            var flag = find(name.replaceFirst("=.*$", ""));
            if (name.contains("=")) {
                put(flags, flag, name.substring(name.indexOf('=') + 1));
            } else if (!flag.takesAValue()) {
                put(flags, flag, "true");
            } else if (++i < args.size()) {
                put(flags, flag, args.get(i));
            } else {
                throw new GoFlagException("flag needs an argument: -" + name);
            }
        }
        return flags;
    }

    private FlagSpec find(String name) {
        for (var flag : known) {
            boolean isLetter = name.length() == 1 && name.charAt(0) == flag.letter();
            if (isLetter || flag.name().equals(name)) {
                return flag;
            }
        }
        throw new GoFlagException("flag provided but not defined: -" + name);
    }

    private static void put(ParsedFlags flags, FlagSpec flag, String value) {
        boolean fits = switch (flag.kind()) {
            case TEXT, TEXTS -> true;
            case SWITCH -> GoText.parseBool(value).isPresent();
            case NUMBER -> isNumber(value);
            case DURATION -> GoDuration.parse(value).isPresent();
        };
        if (!fits) {
            var form = flag.kind() == FlagSpec.Kind.SWITCH
                    ? "invalid boolean value \"%s\" for -%s: parse error"
                    : "invalid value \"%s\" for flag -%s: parse error";
            throw new GoFlagException(form.formatted(value, flag.name()));
        }
        flags.put(flag, value);
    }

    static boolean isNumber(String arg) {
        return GoText.parseInt(arg).isPresent();
    }
}
