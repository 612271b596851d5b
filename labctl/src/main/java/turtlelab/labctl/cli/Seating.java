package turtlelab.labctl.cli;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine;
import picocli.CommandLine.IDefaultValueProvider;
import picocli.CommandLine.Model.OptionSpec;
import turtlelab.labctl.cli.open.Given;
import turtlelab.labctl.cli.open.Session;
import turtlelab.labctl.lab.Seat;

/**
 * A command line with {@code --seat} extracted. The seat is parsed first, since it changes the defaults of other options and also applies to {@code labctl ctl}.
 */
record Seating(Session session, List<String> words) {
    private static final String FLAG = "--seat";

    /**
 * Takes the seat from the arguments, or else from the environment.
 * @throws LabFailure if the seat is invalid
 */
    static Seating of(Session session, List<String> given) {
        var words = new ArrayList<>(given);
        for (int i = 0; i < ours(given); i++) {
            if (words.get(i).equals(FLAG)) {
                words.remove(i);
                return at(session, FLAG + " ", i < words.size() ? words.remove(i) : "", words);
            }
            if (words.get(i).startsWith(FLAG + "=")) {
                return at(session, FLAG + "=", words.remove(i).substring(FLAG.length() + 1), words);
            }
        }
        var set = session.environment().getOrDefault(Seat.VARIABLE, "");
        return set.isEmpty()
                ? new Seating(session, words)
                : at(session, Seat.VARIABLE + "=", set, words);
    }

    /**
 * The number of labctl's own arguments, excluding those after {@code --} or of a command to run.
 */
    private static int ours(List<String> words) {
        int plain = 0;
        boolean runs = false;
        for (int i = 0; i < words.size(); i++) {
            var word = words.get(i);
            boolean isValue = i > 0 && VerbFirst.OF_THE_LAB.contains(words.get(i - 1));
            if (!word.startsWith("-") && !isValue) {
                runs |= plain == 0 && word.equals("exec");
                plain++;
            }
            if (word.equals("--") || (runs && plain > 2)) {
                return i;
            }
        }
        return words.size();
    }

    private static Seating at(Session session, String where, String text, List<String> words) {
        var seat =
                Seat.parse(text)
                        .orElseThrow(
                                () ->
                                        Given.wrong(
                                                "%s%s: use a number from 1 to %d"
                                                        .formatted(where, text, Seat.LAST)));
        return new Seating(session.on(seat), words);
    }

    /**
 * The option for help and completion. Only a repeated {@code --seat} reaches it.
 */
    static OptionSpec option() {
        return OptionSpec.builder(FLAG)
                .paramLabel("N")
                .type(String.class)
                .converters(
                        _ -> {
                            throw new CommandLine.TypeConversionException("name one seat");
                        })
                .description("One of several labs on this machine, 1 to 99; or set LAB_SEAT.")
                .build();
    }

    /** Services that listen on 127.0.0.1 by default move to the seat's own address. */
    static IDefaultValueProvider defaults(Seat seat) {
        return option ->
                Optional.ofNullable(option.defaultValue())
                        .map(it -> it.replace(Session.LOCALHOST + ":", seat.host() + ":"))
                        .orElse(null);
    }
}
