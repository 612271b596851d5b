package turtlelab.etcdctl.flag;

/** IDs in hexadecimal, read as Go does. */
public final class HexId {

    private static final int RADIX = 16;

    private HexId() {}

    /**
     * Parses an unsigned ID.
     *
     * @throws GoFlagException with Go's message
     */
    public static long unsigned(String text) {
        try {
            if (text.startsWith("+")) throw new NumberFormatException(text);
            return Long.parseUnsignedLong(text, RADIX);
        } catch (NumberFormatException _) {
            throw new GoFlagException(goError("ParseUint", text));
        }
    }

    /**
     * Parses a signed ID.
     *
     * @throws GoFlagException with Go's message
     */
    public static long signed(String text) {
        try {
            return Long.parseLong(text, RADIX);
        } catch (NumberFormatException _) {
            throw new GoFlagException(goError("ParseInt", text));
        }
    }

    /**
     * Parses a signed decimal.
     *
     * @throws GoFlagException with Go's message
     */
    public static long decimal(String text) {
        try {
            return Long.parseLong(text);
        } catch (NumberFormatException _) {
            var isNumber = text.matches("[-+]?\\d+");
            throw new GoFlagException("strconv.ParseInt: parsing \"%s\": %s"
                    .formatted(text, isNumber ? "value out of range" : "invalid syntax"));
        }
    }

    private static String goError(String function, String text) {
        var why = text.matches("[-+]?\\p{XDigit}+") ? "value out of range" : "invalid syntax";
        return "strconv.%s: parsing \"%s\": %s".formatted(function, text, why);
    }
}
