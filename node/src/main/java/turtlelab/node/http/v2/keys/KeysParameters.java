package turtlelab.node.http.v2.keys;

import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import turtlelab.node.http.v2.keys.KeysRequest.Flags;
import turtlelab.node.http.v2.wire.GoForm;
import turtlelab.node.state.v2.V2Code;

/**
 * A validator of keys request parameters. It checks in etcd's order and reports the first failure.
 */
final class KeysParameters {
    private static final Set<String> TRUE = Set.of("1", "t", "T", "TRUE", "true", "True");
    private static final Set<String> FALSE = Set.of("0", "f", "F", "FALSE", "false", "False");

    private final GoForm form;

    private KeysParameters(GoForm form) {
        this.form = form;
    }

    /** The result of the validation. */
    sealed interface Checked {
        record Good(KeysRequest request) implements Checked {}

        record Bad(V2Code code, String cause) implements Checked {}
    }

    /**
     * Validates all parameters.
     *
     * @param path already normalized
     */
    static Checked check(String method, String path, GoForm form) {
        try {
            return new Checked.Good(new KeysParameters(form).request(method, path));
        } catch (ParameterException e) {
            return new Checked.Bad(e.code, e.reason);
        }
    }

    private KeysRequest request(String method, String path) throws ParameterException {
        if (form.failure().isPresent()) {
            throw new ParameterException(V2Code.INVALID_FORM, form.failure().get());
        }
        long prevIndex = index("prevIndex");
        long waitIndex = index("waitIndex");
        boolean recursive = flag("recursive");
        boolean sorted = flag("sorted");
        boolean wait = flag("wait");
        boolean dir = flag("dir");
        boolean quorum = flag("quorum");
        boolean stream = flag("stream");
        rejectIf(wait && !method.equals("GET"), V2Code.INVALID_FIELD, "\"wait\" can only be used with GET requests");
        rejectIf(
                form.has("prevValue") && form.get("prevValue").isEmpty(),
                V2Code.PREVIOUS_VALUE_REQUIRED,
                "\"prevValue\" cannot be empty");
        boolean noValue = flag("noValueOnSuccess");
        var ttl = ttl();
        var prevExist = prevExist();
        boolean refresh = refresh(ttl);
        return new KeysRequest(
                path,
                form.get("value"),
                new Flags(recursive, sorted, wait, stream, dir, quorum, noValue, refresh),
                waitIndex,
                prevIndex,
                form.has("prevValue") ? form.get("prevValue") : null,
                prevExist,
                ttl);
    }

    private long index(String name) throws ParameterException {
        return form.has(name) ? unsigned(name, V2Code.INDEX_NOT_A_NUMBER) : 0;
    }

    private boolean flag(String name) throws ParameterException {
        return form.has(name) && bool(name, "\"" + name + "\"");
    }

    private OptionalLong ttl() throws ParameterException {
        return form.get("ttl").isEmpty()
                ? OptionalLong.empty()
                : OptionalLong.of(unsigned("ttl", V2Code.TTL_NOT_A_NUMBER));
    }

    private Optional<Boolean> prevExist() throws ParameterException {
        return form.has("prevExist") ? Optional.of(bool("prevExist", "prevExist")) : Optional.empty();
    }

    private boolean refresh(OptionalLong ttl) throws ParameterException {
        boolean refresh = form.has("refresh") && bool("refresh", "refresh");
        rejectIf(refresh && !form.get("value").isEmpty(), V2Code.VALUE_ON_REFRESH, "A value was provided on a refresh");
        rejectIf(refresh && ttl.isEmpty(), V2Code.TTL_REQUIRED_ON_REFRESH, "No TTL value set");
        return refresh;
    }

    private boolean bool(String name, String shown) throws ParameterException {
        var value = form.get(name);
        rejectIf(!TRUE.contains(value) && !FALSE.contains(value), V2Code.INVALID_FIELD, "invalid value for " + shown);
        return TRUE.contains(value);
    }

    private long unsigned(String name, V2Code code) throws ParameterException {
        var value = form.get(name);
        var cause = "invalid value for \"" + name + "\"";
        rejectIf(value.isEmpty() || !value.chars().allMatch(KeysParameters::isDigit), code, cause);
        try {
            return Long.parseUnsignedLong(value);
        } catch (NumberFormatException e) {
            throw new ParameterException(code, cause);
        }
    }

    private static boolean isDigit(int c) {
        return c >= '0' && c <= '9';
    }

    private static void rejectIf(boolean bad, V2Code code, String cause) throws ParameterException {
        if (bad) {
            throw new ParameterException(code, cause);
        }
    }

    /** Aborts the validation; never escapes this class. */
    private static final class ParameterException extends Exception {
        private static final long serialVersionUID = 1L;
        private final V2Code code;
        private final String reason;

        ParameterException(V2Code code, String cause) {
            super(cause, null, false, false);
            this.code = code;
            this.reason = cause;
        }
    }
}
