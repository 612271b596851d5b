package turtlelab.etcdctl.v2.auth;

import turtlelab.etcdctl.flag.CtlException;
import turtlelab.etcdctl.v2.client.V2Invocation;

/** {@code auth enable} and {@code auth disable}. */
public final class V2AuthCommands {

    private final V2Invocation v2Invocation;
    private final V2AuthClient api;

    public V2AuthCommands(V2Invocation v2Invocation) {
        this.v2Invocation = v2Invocation;
        this.api = new V2AuthClient(v2Invocation);
    }

    public void enable() {
        refuseArguments(v2Invocation);
        api.put("enable", "");
        v2Invocation.streams().out().println("Authentication Enabled");
    }

    public void disable() {
        refuseArguments(v2Invocation);
        api.delete("enable");
        v2Invocation.streams().out().println("Authentication Disabled");
    }

    static void refuseArguments(V2Invocation v2Invocation) {
        if (!v2Invocation.args().isEmpty()) {
            throw new CtlException(V2AuthClient.FAILED, "No arguments accepted");
        }
    }
}
