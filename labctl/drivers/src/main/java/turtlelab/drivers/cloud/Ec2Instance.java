package turtlelab.drivers.cloud;

import java.util.Optional;
import java.util.Set;

/**
 * An instance as described by the API.
 *
 * @param token of its launch request
 * @param node the node's name
 * @param state the API's state name: {@code pending}, {@code running}, …
 * @param reason why it is in that state; may be empty
 * @param publicAddress its public IP address, if any
 */
record Ec2Instance(
        String id,
        String token,
        String node,
        String state,
        String reason,
        String privateAddress,
        Optional<String> publicAddress) {

    private static final Set<String> GONE = Set.of("shutting-down", "terminated");

    /** Whether it is no longer billed and has released its address. */
    boolean isTerminated() {
        return state.equals("terminated");
    }

    boolean isStopped() {
        return state.equals("stopped");
    }

    /** Whether it will never run again. */
    boolean isGone() {
        return GONE.contains(state);
    }

    boolean isRunning() {
        return state.equals("running");
    }

    /** Where this machine reaches it. */
    String address() {
        return publicAddress.orElse(privateAddress);
    }
}
