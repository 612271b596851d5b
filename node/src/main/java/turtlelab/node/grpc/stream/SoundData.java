package turtlelab.node.grpc.stream;

import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import turtlelab.node.grpc.EtcdError;
import turtlelab.node.grpc.Reply;
import turtlelab.node.grpc.auth.UsersCall;
import turtlelab.node.replica.upkeep.Soundness;
import turtlelab.node.state.auth.Asker;

/**
 * A filter that fails calls with etcd's "corrupt cluster" error while this member's data is known to be corrupt. After a start, calls wait for the initial check.
 */
public final class SoundData {

    private final Soundness soundness;
    private final Set<Caller<?>> callers = ConcurrentHashMap.newKeySet();

    public SoundData(Soundness soundness) {
        this.soundness = soundness;
    }

    /**
 * Applies this filter to a unary call.
 */
    public <Q, A> UsersCall<Q, A> beforeUnary(UsersCall<Q, A> call) {
        return (request, asker) ->
                soundness.isOpen()
                        ? soundness.settled().thenCompose(_ -> answer(call, request, asker))
                        : answer(call, request, asker);
    }

    private <Q, A> CompletableFuture<Reply<A>> answer(
            UsersCall<Q, A> call, Q request, Asker asker) {
        return soundness.isWrong()
                ? CompletableFuture.completedFuture(Reply.failed(EtcdError.CORRUPT))
                : call.answer(request, asker);
    }

    /**
 * Applies this filter to a stream.
 */
    public <Q, A> StreamServer<Q, A> before(StreamServer<Q, A> server) {
        return (caller, headers) -> {
            var conversation = new LateConversation<Q>(() -> callers.remove(caller));
            callers.add(caller);
            Runnable opening =
                    () -> {
                        if (soundness.isWrong()) {
                            caller.fail(EtcdError.CORRUPT);
                        } else {
                            conversation.begin(server.open(caller, headers));
                        }
                    };
            if (soundness.isOpen()) {
                var _ =
                        soundness
                                .settled()
                                .thenRun(opening)
                                .exceptionally(bug -> LateConversation.fail(caller, bug));
            } else {
                opening.run();
            }
            return conversation;
        };
    }

    /**
 * Fails streams opened before corruption was detected. Called periodically by one thread.
 */
    public void tick() {
        if (soundness.isWrong()) {
            callers.forEach(caller -> caller.fail(EtcdError.CORRUPT));
        }
    }
}
