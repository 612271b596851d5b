package turtlelab.labctl.cli.support;

import java.time.Duration;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;
import turtlelab.common.text.GoDuration;

/** A converter for options that take a duration such as {@code 1m30s}, or a number of seconds. */
public final class DurationConverter implements ITypeConverter<Duration> {
    @Override
    public Duration convert(String text) {
        // A negative number is left to the command, which knows the option's range.
        boolean isNumber = text.matches("[-+]?\\d+");
        return GoDuration.parse(isNumber ? text + "s" : text)
                .filter(it -> isNumber || !it.isNegative())
                .orElseThrow(() -> new TypeConversionException(
                        "'%s' is neither a duration such as 30s or 2m, nor a number of seconds".formatted(text)));
    }

    /** A converter of both forms for DNS, which counts in whole seconds. */
    public static final class WholeSeconds implements ITypeConverter<Long> {
        @Override
        public Long convert(String text) {
            var duration = new DurationConverter().convert(text);
            if (duration.toNanosPart() != 0) {
                throw new TypeConversionException("'%s' is not a whole number of seconds".formatted(text));
            }
            return duration.toSeconds();
        }
    }
}
