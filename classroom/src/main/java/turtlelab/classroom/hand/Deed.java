package turtlelab.classroom.hand;

import java.util.List;
import java.util.regex.Pattern;

/**
 * A verb with its words, which are checked here: none of them can be taken for an option. Words
 * that do not fit the verb are an {@link IllegalArgumentException} with a sentence.
 */
public record Deed(Verb verb, List<String> words) {
    public Deed {
        words = List.copyOf(words);
        if (words.size() != verb.takes.size()) {
            throw new IllegalArgumentException(
                    "%s takes %d words, not %d".formatted(verb, verb.takes.size(), words.size()));
        }
        for (int i = 0; i < words.size(); i++) {
            verb.takes.get(i).check(words.get(i));
        }
    }

    /** All that a page can ask for. */
    public enum Verb {
        KILL(Word.NAME),
        PAUSE(Word.NAME),
        RESUME(Word.NAME),
        START(Word.NAME),
        ISOLATE(Word.NAME),
        CUT(Word.NAME, Word.NAME),
        SLOW(Word.NAME),
        HEAL(Word.NUMBER),
        HEAL_ALL,
        ADD,
        REMOVE(Word.NAME),
        LEAD(Word.NAME),
        /** At a node, a key and its value. */
        PUT(Word.NAME, Word.TEXT, Word.TEXT),
        /** At a node, a key. */
        GET(Word.NAME, Word.TEXT),
        TIME_FULL,
        TIME_TENTH,
        TIME_HUNDREDTH,
        TIME_HAND,
        /** On to the next event or deadline. */
        TIME_NEXT,
        /** The held message of this number. */
        LET_GO(Word.NUMBER),
        LOSE(Word.NUMBER),
        LESSON_START(Word.NAME),
        LESSON_PREDICT(Word.NUMBER),
        LESSON_CHECK,
        LESSON_HINT,
        LESSON_SOLVE,
        LESSON_RESET,
        LESSON_NEXT;

        private final List<Word> takes;

        Verb(Word... takes) {
            this.takes = List.of(takes);
        }
    }

    private enum Word {
        NAME("[A-Za-z0-9][A-Za-z0-9._-]{0,62}", "a name has letters, digits, '.', '_' and '-'"),
        NUMBER("[0-9]{1,18}", "a number is wanted"),
        TEXT("[^\\x00]{1,1000}", "a key or value has 1 to 1000 characters");

        private final Pattern form;
        private final String rule;

        Word(String form, String rule) {
            this.form = Pattern.compile(form);
            this.rule = rule;
        }

        void check(String word) {
            if (!form.matcher(word).matches()) {
                throw new IllegalArgumentException(rule);
            }
        }
    }
}
