package turtlelab.classroom.lesson.check;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** The words of a check: those about the cluster first, then those about a command. */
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

    /** The one that is written so. */
    public static Optional<Word> written(String text) {
        return Stream.of(values()).filter(it -> it.toString().equals(text)).findFirst();
    }

    /** What should stand behind it, unless this value may. */
    public Optional<String> against(String value) {
        return form.against(value);
    }

    /** Whether it can be true only of a moment at which a command has ended. */
    public boolean isOfCommand() {
        return compareTo(RAN) >= 0;
    }

    /** The words of which one must stand beside it; none when it can stand alone. */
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
