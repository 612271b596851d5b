package turtlelab.classroom.lesson.check;

/**
 * A condition on a number: {@code 3}, {@code at least 3}, {@code at most 3}, {@code not 3} or
 * {@code none}.
 */
record Amount(long min, long max, boolean isNegated) {

    /** Parses a text that {@link ClauseSyntax#AMOUNT} accepts. */
    static Amount parse(String text) {
        long number = text.equals("none") ? 0 : Long.parseLong(text.substring(text.lastIndexOf(' ') + 1));
        return new Amount(
                text.startsWith("at most") ? Long.MIN_VALUE : number,
                text.startsWith("at least") ? Long.MAX_VALUE : number,
                text.startsWith("not"));
    }

    boolean matches(long number) {
        return (min <= number && number <= max) != isNegated;
    }
}
