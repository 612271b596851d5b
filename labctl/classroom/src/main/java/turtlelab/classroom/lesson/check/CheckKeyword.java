package turtlelab.classroom.lesson.check;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** The keywords of a check: those about the cluster first, then those about a command. */
public enum CheckKeyword {
    LEADER(ClauseSyntax.LEADER),
    TERM(ClauseSyntax.TERM),
    MEMBERS(ClauseSyntax.AMOUNT),
    VOTERS(ClauseSyntax.AMOUNT),
    LEARNERS(ClauseSyntax.AMOUNT),
    RUNNING(ClauseSyntax.AMOUNT),
    HEALTHY(ClauseSyntax.AMOUNT),
    CLUSTERS(ClauseSyntax.AMOUNT),
    LOGS(ClauseSyntax.EQUAL),
    FAULT(ClauseSyntax.TEXT),
    FAULTS(ClauseSyntax.AMOUNT),
    WHILE(ClauseSyntax.TEXT),
    NODE(ClauseSyntax.NODE),
    IS(ClauseSyntax.NODE_STATE),
    KEY(ClauseSyntax.TEXT),
    VALUE(ClauseSyntax.TEXT),
    WRITE_MS(ClauseSyntax.AMOUNT),

    RAN(ClauseSyntax.TEXT),
    EXIT(ClauseSyntax.AMOUNT),
    SAID(ClauseSyntax.TEXT),
    WRITE(ClauseSyntax.OUTCOME),
    READ(ClauseSyntax.TEXT),
    ANSWER(ClauseSyntax.TEXT),
    SERIALIZABLE(ClauseSyntax.BOOLEAN),
    AT(ClauseSyntax.ENDPOINT);

    private final ClauseSyntax syntax;

    CheckKeyword(ClauseSyntax syntax) {
        this.syntax = syntax;
    }

    /** Looks up a keyword by its spelling. */
    public static Optional<CheckKeyword> parse(String text) {
        return Stream.of(values()).filter(it -> it.toString().equals(text)).findFirst();
    }

    /** Returns the expected syntax if the value is invalid. */
    public Optional<String> validate(String value) {
        return syntax.validate(value);
    }

    /** Whether it can hold only for an observation with a command. */
    public boolean needsCommand() {
        return compareTo(RAN) >= 0;
    }

    /** Returns the keywords of which one must accompany it; empty if it can be used alone. */
    public List<CheckKeyword> companions() {
        return switch (this) {
            case IS -> List.of(NODE);
            case NODE -> List.of(IS, TERM);
            case VALUE -> List.of(KEY);
            case EXIT, SAID, AT -> List.of(RAN, WRITE, READ);
            case ANSWER, SERIALIZABLE -> List.of(READ);
            default -> List.of();
        };
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
