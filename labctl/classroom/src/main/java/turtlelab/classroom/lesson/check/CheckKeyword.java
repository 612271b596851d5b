package turtlelab.classroom.lesson.check;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** The keywords of a check: those about the cluster first, then those about an event. */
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

    PREVIOUS(ClauseSyntax.TEXT),
    LEASED(ClauseSyntax.BOOLEAN),
    PREFIX(ClauseSyntax.TEXT),
    REVISION(ClauseSyntax.AMOUNT),
    RESTARTED(ClauseSyntax.AMOUNT),
    CUT_LINKS(ClauseSyntax.AMOUNT),
    SLOW_DISKS(ClauseSyntax.AMOUNT),
    VERSION(ClauseSyntax.TEXT),
    METRIC(ClauseSyntax.METRIC),
    AMOUNT(ClauseSyntax.AMOUNT),
    ALARM(ClauseSyntax.ALARM),
    ALLOWED(ClauseSyntax.ACCESS),
    DENIED(ClauseSyntax.ACCESS),
    SNAPSHOTS(ClauseSyntax.AMOUNT),
    CERTIFICATE_DAYS(ClauseSyntax.AMOUNT),
    CONFIGMAP(ClauseSyntax.TEXT),
    INCIDENT(ClauseSyntax.INCIDENT),
    TIME(ClauseSyntax.TIME),
    ROLE(ClauseSyntax.ROLE),
    ENTRY(ClauseSyntax.TEXT),
    REPLICAS(ClauseSyntax.AMOUNT),
    COMMITTED(ClauseSyntax.AMOUNT),
    HELD(ClauseSyntax.MESSAGE_KIND),
    LOGGED(ClauseSyntax.TEXT),
    ANSWERED(ClauseSyntax.TEXT),
    REQUEST(ClauseSyntax.REQUEST),
    RESULT(ClauseSyntax.OUTCOME),
    GUARD(ClauseSyntax.TEXT),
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

    /** Whether it can hold only for an observation of an event, such as a request. */
    public boolean needsEvent() {
        return compareTo(LOGGED) >= 0;
    }

    /** Returns the keywords of which one must accompany it; empty if it can be used alone. */
    public List<CheckKeyword> companions() {
        return switch (this) {
            case ENTRY -> List.of(REPLICAS, COMMITTED);
            case REPLICAS, COMMITTED -> List.of(ENTRY);
            case IS, LOGGED, ROLE -> List.of(NODE);
            case NODE -> List.of(IS, TERM, LOGGED, METRIC, ROLE, ENTRY, HELD);
            case VALUE, PREVIOUS, LEASED -> List.of(KEY);
            case METRIC, PREFIX, VERSION -> List.of(AMOUNT);
            case AMOUNT -> List.of(METRIC, PREFIX, VERSION);
            case RESULT, GUARD -> List.of(REQUEST);
            case EXIT, SAID -> List.of(RAN, WRITE, READ);
            case AT -> List.of(REQUEST, RAN, WRITE, READ);
            case ANSWER -> List.of(READ);
            case SERIALIZABLE -> List.of(REQUEST, READ);
            default -> List.of();
        };
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
