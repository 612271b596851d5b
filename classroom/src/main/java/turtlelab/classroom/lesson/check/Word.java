package turtlelab.classroom.lesson.check;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The keywords of a check: those about the cluster first, then those about a command.
 */
public enum Word {
    LEADER(Form.LEADER),
    TERM(Form.TERM),
    MEMBERS(Form.AMOUNT),
    VOTERS(Form.AMOUNT),
    LEARNERS(Form.AMOUNT),
    RUNNING(Form.AMOUNT),
    HEALTHY(Form.AMOUNT),
    CLUSTERS(Form.AMOUNT),
    LOGS(Form.EQUAL),
    FAULT(Form.TEXT),
    FAULTS(Form.AMOUNT),
    WHILE(Form.TEXT),
    NODE(Form.NODE),
    IS(Form.STANDING),
    KEY(Form.TEXT),
    VALUE(Form.TEXT),
    WRITE_MS(Form.AMOUNT),

    RAN(Form.TEXT),
    EXIT(Form.AMOUNT),
    SAID(Form.TEXT),
    WRITE(Form.OUTCOME),
    READ(Form.TEXT),
    ANSWER(Form.TEXT),
    SERIALIZABLE(Form.TRUTH),
    AT(Form.PLACE);

    private final Form form;

    Word(Form form) {
        this.form = form;
    }

    /**
 * Looks up a keyword by its spelling.
 */
    public static Optional<Word> written(String text) {
        return Stream.of(values()).filter(it -> it.toString().equals(text)).findFirst();
    }

    /**
 * Returns the expected syntax if the value is invalid.
 */
    public Optional<String> against(String value) {
        return form.against(value);
    }

    /**
 * Whether it can hold only for an observation with a command.
 */
    public boolean isOfCommand() {
        return compareTo(RAN) >= 0;
    }

    /**
 * Returns the keywords of which one must accompany it; empty if it can be used alone.
 */
    public List<Word> companions() {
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
