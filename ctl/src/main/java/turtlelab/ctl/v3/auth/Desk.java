package turtlelab.ctl.v3.auth;

import com.google.protobuf.Message;
import io.etcd.jetcd.api.AuthGrpc;
import java.util.List;
import java.util.function.Function;
import turtlelab.ctl.client.CallFailed;
import turtlelab.ctl.client.GrpcCluster;
import turtlelab.ctl.display.Display;
import turtlelab.ctl.flag.Flags;
import turtlelab.ctl.v3.Failures;

/**
 * The client, arguments and output that the user and role commands share.
 */
record Desk(GrpcCluster cluster, Flags flags, Display display) {
    /**
 * Returns the arguments, after checking their count.
 */
    List<String> words(int least, int most, String otherwise) {
        var words = flags.words();
        if (words.size() < least || words.size() > most) {
            throw Failures.badArguments(otherwise);
        }
        return words;
    }

    /**
 * Returns the only argument, a user or role name.
 */
    String name(String kind, String verb) {
        return words(
                        1,
                        1,
                        "%s %s command requires %s name as its argument"
                                .formatted(kind, verb, kind))
                .getFirst();
    }

    <T> T read(Function<AuthGrpc.AuthBlockingStub, T> call) throws CallFailed {
        return cluster.read(call.compose(AuthGrpc::newBlockingStub));
    }

    <T> T write(Function<AuthGrpc.AuthBlockingStub, T> call) throws CallFailed {
        return cluster.write(call.compose(AuthGrpc::newBlockingStub));
    }

    void change(Function<AuthGrpc.AuthBlockingStub, Message> call, String done) throws CallFailed {
        display.accounts(write(call), List.of(done));
    }
}
