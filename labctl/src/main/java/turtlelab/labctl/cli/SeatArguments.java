package turtlelab.labctl.cli;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import picocli.CommandLine;
import picocli.CommandLine.IDefaultValueProvider;
import picocli.CommandLine.Model.OptionSpec;
import turtlelab.labctl.cli.support.OptionValues;
import turtlelab.labctl.lab.Seat;
import turtlelab.labctl.provider.CliSession;

/**
 * A command line with {@code --seat} extracted. The seat is parsed first, since it changes the
 * defaults of other options and also applies to {@code labctl ctl}.
 */
record SeatArguments(CliSession session, List<String> args) {
    private static final String FLAG = "--seat";

    /**
     * Takes the seat from the arguments, or else from the environment.
     *
     * @throws LabException if the seat is invalid
     */
    static SeatArguments of(CliSession session, List<String> given) {
        var args = new ArrayList<>(given);
        for (int i = 0; i < ownCount(given); i++) {
            if (args.get(i).equals(FLAG)) {
                args.remove(i);
                return at(session, FLAG + " ", i < args.size() ? args.remove(i) : "", args);
            }
            if (args.get(i).startsWith(FLAG + "=")) {
                return at(session, FLAG + "=", args.remove(i).substring(FLAG.length() + 1), args);
            }
        }
        var set = session.environment().getOrDefault(Seat.VARIABLE, "");
        return set.isEmpty() ? new SeatArguments(session, args) : at(session, Seat.VARIABLE + "=", set, args);
    }

    /**
     * The number of labctl's own arguments, excluding those after {@code --} or of a command to
     * run.
     */
    static int ownCount(List<String> args) {
        int positional = 0;
        boolean isExec = false;
        for (int i = 0; i < args.size(); i++) {
            var arg = args.get(i);
            boolean isValue = i > 0 && ArgumentReorderer.LAB_OPTIONS.contains(args.get(i - 1));
            if (!arg.startsWith("-") && !isValue) {
                isExec |= positional == 0 && arg.equals("exec");
                positional++;
            }
            if (arg.equals("--") || (isExec && positional > 2)) {
                return i;
            }
        }
        return args.size();
    }

    private static SeatArguments at(CliSession session, String where, String text, List<String> args) {
        var seat = Seat.parse(text)
                .orElseThrow(() ->
                        OptionValues.invalid("%s%s: use a number from 1 to %d".formatted(where, text, Seat.LAST)));
        return new SeatArguments(session.on(seat), args);
    }

    /** The option for help and completion. Only a repeated {@code --seat} reaches it. */
    static OptionSpec option() {
        return OptionSpec.builder(FLAG)
                .paramLabel("N")
                .type(String.class)
                .converters(_ -> {
                    throw new CommandLine.TypeConversionException("name one seat");
                })
                .description("Select one of several labs on this machine by its number, 1 to 99; or set LAB_SEAT.")
                .build();
    }

    /** Services that listen on 127.0.0.1 by default move to the seat's own address. */
    static IDefaultValueProvider defaults(Seat seat) {
        var service = Pattern.compile(Pattern.quote(CliSession.LOCALHOST) + ":([0-9]+)");
        return option -> Optional.ofNullable(option.defaultValue())
                .map(it ->
                        service.matcher(it).replaceAll(found -> seat.serviceAddress(Integer.parseInt(found.group(1)))))
                .orElse(null);
    }
}
