package turtlelab.etcdctl;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import turtlelab.common.base.TestTimeouts;

/** A runner of our etcdctl with long timeouts, since a stalled machine can exceed the defaults of 2 and 5 seconds. */
final class PatientEtcdctl {
    private static final String TIMEOUT = TestTimeouts.seconds(30) + "s";

    private PatientEtcdctl() {}

    static EtcdctlResult run(Map<String, String> environment, String... args) {
        return run(environment, "", List.of(args));
    }

    static EtcdctlResult run(Map<String, String> environment, String input, List<String> args) {
        return EtcdctlResult.ours(environment, input, withTimeouts(environment, args));
    }

    /** Prepends the timeout flags of the API that the command line uses. Its own flags override them. */
    static List<String> withTimeouts(Map<String, String> environment, List<String> args) {
        var api = EtcdctlApi.fromEnvironment(environment)
                .orElseGet(() -> EtcdctlApi.infer(args, CommandLocator.of(args)));
        var timeouts = switch (api) {
            case V2 -> List.of("--timeout=" + TIMEOUT, "--total-timeout=" + TIMEOUT);
            case V3 -> List.of("--dial-timeout=" + TIMEOUT, "--command-timeout=" + TIMEOUT);
        };
        var all = new ArrayList<>(timeouts);
        all.addAll(args);
        return all;
    }
}
