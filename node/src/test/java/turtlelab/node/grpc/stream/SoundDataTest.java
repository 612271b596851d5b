package turtlelab.node.grpc.stream;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Metadata;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import turtlelab.node.grpc.EtcdError;
import turtlelab.node.grpc.Reply;
import turtlelab.node.replica.upkeep.Soundness;
import turtlelab.node.state.auth.Asker;

/**
 * Tests which calls are served before and after the corruption check.
 */
class SoundDataTest {
    private final Soundness soundness = new Soundness();
    private final SoundData guard = new SoundData(soundness);
    private final List<String> heard = new ArrayList<>();
    private final List<EtcdError> failures = new ArrayList<>();

    private CompletableFuture<Reply<String>> ask() {
        return guard.<String, String>beforeUnary(
                        (_, _) -> CompletableFuture.completedFuture(Reply.ok("answer")))
                .answer("question", Asker.NOBODY);
    }

    private Conversation<String> open() {
        StreamServer<String, String> server = (_, _) -> new Hearing();
        return guard.before(server).open(new Client(), new Metadata());
    }

    @Test
    void aSoundCopyIsShownAtOnce() {
        assertThat(ask().join()).isInstanceOf(Reply.Ok.class);
        open().request("a");
        assertThat(heard).containsExactly("a");
    }

    @Test
    void afterAStartClientsWaitUntilItIsKnown() {
        soundness.doubt();
        var answer = ask();
        var stream = open();
        stream.request("a");
        stream.halfClosed();
        assertThat(answer).isNotDone();
        assertThat(heard).isEmpty();
        soundness.trust();
        assertThat(answer.join()).isInstanceOf(Reply.Ok.class);
        assertThat(heard).containsExactly("a", "half closed");
    }

    @Test
    void aWrongCopyIsShownToNobody() {
        soundness.doubt();
        var answer = ask();
        open();
        soundness.condemn();
        assertThat(answer.join()).isEqualTo(Reply.failed(EtcdError.CORRUPT));
        assertThat(ask().join()).isEqualTo(Reply.failed(EtcdError.CORRUPT));
        assertThat(failures).containsExactly(EtcdError.CORRUPT);
    }

    @Test
    void whoListensAlreadyIsToldSoAndWhoHasGoneIsNot() {
        open().closed();
        open();
        soundness.condemn();
        guard.tick();
        assertThat(failures).containsExactly(EtcdError.CORRUPT);
    }

    private final class Hearing implements Conversation<String> {
        @Override
        public void request(String request) {
            heard.add(request);
        }

        @Override
        public void halfClosed() {
            heard.add("half closed");
        }
    }

    private final class Client implements Caller<String> {
        @Override
        public void send(String answer) {}

        @Override
        public boolean isReady() {
            return true;
        }

        @Override
        public void ask(int requests) {}

        @Override
        public void end() {}

        @Override
        public void fail(EtcdError error) {
            failures.add(error);
        }
    }
}
