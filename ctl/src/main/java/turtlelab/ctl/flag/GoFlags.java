package turtlelab.ctl.flag;

import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * A flag parser like the v2 etcdctl's: one dash or two, and short forms are ordinary names. Flags may appear anywhere; {@code --} ends them.
 */
public final class GoFlags {

    private final List<FlagSpec> known;

    public GoFlags(List<FlagSpec> known) {
        this.known = known;
    }

    /**
 * Parses the arguments.
 * @throws FlagFailure if one is invalid
 */
    public Flags parse(List<String> words) {
        return parse(words, Integer.MAX_VALUE);
    }

    /**
 * Parses the arguments.
 * @param ownWords after this many positional arguments, the next one starts a child command, whose flags are not parsed
 * @throws FlagFailure if one is invalid
 */
    public Flags parse(List<String> words, int ownWords) {
        var flags = new Flags();
        for (int i = 0; i < words.size(); i++) {
            var word = words.get(i);
            boolean isWord = !word.startsWith("-") || word.equals("-");
            boolean isOthers = isWord && flags.words().size() >= ownWords;
            if (word.equals("--") || isOthers) {
                words.subList(isOthers ? i : i + 1, words.size()).forEach(flags::add);
                return flags;
            }
            if (isWord) {
                flags.add(word);
                continue;
            }
            var name = word.replaceFirst("^--?", "");
            var flag = find(name.replaceFirst("=.*$", ""));
            if (name.contains("=")) {
                put(flags, flag, name.substring(name.indexOf('=') + 1));
            } else if (!flag.takesAValue()) {
                put(flags, flag, "true");
            } else if (++i < words.size()) {
                put(flags, flag, words.get(i));
            } else {
                throw new FlagFailure("flag needs an argument: -" + name);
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
        throw new FlagFailure("flag provided but not defined: -" + name);
    }

    private static void put(Flags flags, FlagSpec flag, String value) {
        boolean fits =
                switch (flag.kind()) {
                    case TEXT, TEXTS -> true;
                    case SWITCH -> truth(value).isPresent();
                    case NUMBER -> isNumber(value);
                    case DURATION -> GoDuration.parse(value).isPresent();
                };
        if (!fits) {
            var form =
                    flag.kind() == FlagSpec.Kind.SWITCH
                            ? "invalid boolean value \"%s\" for -%s: parse error"
                            : "invalid value \"%s\" for flag -%s: parse error";
            throw new FlagFailure(form.formatted(value, flag.name()));
        }
        flags.put(flag, value);
    }

    /**
 * Parses a Go boolean; empty if invalid.
 */
    static Optional<Boolean> truth(String word) {
        return switch (word) {
            case "1", "t", "T", "true", "True", "TRUE" -> Optional.of(true);
            case "0", "f", "F", "false", "False", "FALSE" -> Optional.of(false);
            default -> Optional.empty();
        };
    }

    static boolean isNumber(String word) {
        try {
            Long.decode(word.toLowerCase(Locale.ROOT));
            return true;
        } catch (NumberFormatException _) {
            return false;
        }
    }
}
