package turtlelab.etcdctl.v3.auth;

import com.google.protobuf.Message;
import java.util.List;
import java.util.function.Function;
import turtlelab.api.AuthGrpc;
import turtlelab.etcdctl.client.GrpcCallException;
import turtlelab.etcdctl.client.GrpcCluster;
import turtlelab.etcdctl.display.Display;
import turtlelab.etcdctl.flag.ParsedFlags;
import turtlelab.etcdctl.v3.CtlErrors;

/** The client, arguments and output that the user and role commands share. */
record AuthCommandContext(GrpcCluster cluster, ParsedFlags flags, Display display) {
    /** Returns the arguments, after checking their count. */
    List<String> args(int min, int max, String otherwise) {
        var args = flags.args();
        if (args.size() < min || args.size() > max) {
            throw CtlErrors.badArguments(otherwise);
        }
        return args;
    }

    /** Returns the only argument, a user or role name. */
    String name(String kind, String command) {
        return args(1, 1, "%s %s command requires %s name as its argument".formatted(kind, command, kind))
                .getFirst();
    }

    <T> T read(Function<AuthGrpc.AuthBlockingStub, T> call) throws GrpcCallException {
        return cluster.read(call.compose(AuthGrpc::newBlockingStub));
    }

    <T> T write(Function<AuthGrpc.AuthBlockingStub, T> call) throws GrpcCallException {
        return cluster.write(call.compose(AuthGrpc::newBlockingStub));
    }

    void change(Function<AuthGrpc.AuthBlockingStub, Message> call, String done) throws GrpcCallException {
        display.message(write(call), List.of(done));
    }
}
