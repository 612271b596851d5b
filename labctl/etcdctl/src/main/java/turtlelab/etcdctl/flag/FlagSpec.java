package turtlelab.etcdctl.flag;

/**
 * A flag that a command knows.
 *
 * @param letter its short form, {@link #NO_LETTER} when it has none
 * @param description a phrase for the help
 */
public record FlagSpec(String name, char letter, Kind kind, String description) {

    /** Marks a flag without a short form. */
    public static final char NO_LETTER = '\0';

    /** What a flag's value is. */
    public enum Kind {
        /** True when given bare; takes a value only as {@code --flag=false}. */
        SWITCH,
        /** Any text. */
        TEXT,
        /** Any text; given again, it is added behind a comma. */
        TEXTS,
        /** A whole number. */
        NUMBER,
        /** As Go writes it, such as {@code 1m30s}. */
        DURATION,
    }

    /** A boolean flag. */
    public static FlagSpec onOff(String name, String description) {
        return new FlagSpec(name, NO_LETTER, Kind.SWITCH, description);
    }

    /** A flag with a text. */
    public static FlagSpec text(String name, String description) {
        return new FlagSpec(name, NO_LETTER, Kind.TEXT, description);
    }

    /** A list flag, comma-separated or repeated. */
    public static FlagSpec texts(String name, String description) {
        return new FlagSpec(name, NO_LETTER, Kind.TEXTS, description);
    }

    /** A flag with a whole number. */
    public static FlagSpec number(String name, String description) {
        return new FlagSpec(name, NO_LETTER, Kind.NUMBER, description);
    }

    /** A flag with a duration. */
    public static FlagSpec duration(String name, String description) {
        return new FlagSpec(name, NO_LETTER, Kind.DURATION, description);
    }

    /** The same with a short form. */
    public FlagSpec or(char letter) {
        return new FlagSpec(name, letter, kind, description);
    }

    /** Whether it consumes the next argument. */
    public boolean takesAValue() {
        return kind != Kind.SWITCH;
    }

    /** Whether it can have this value. */
    public boolean accepts(String value) {
        return Pflags.error(this, value).isEmpty();
    }
}
