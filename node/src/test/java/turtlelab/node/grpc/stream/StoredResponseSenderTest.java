package turtlelab.node.grpc.stream;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.FieldDescriptor;
import java.nio.channels.ClosedChannelException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import turtlelab.api.KeyValue;
import turtlelab.api.RangeResponse;
import turtlelab.node.grpc.EtcdError;

/** Tests the sender with a send budget that is used up, so that every part has the smallest size. */
class StoredResponseSenderTest implements StoredField, PartSink {
    private final List<KeyValue> stored = List.of(kv(9_000), kv(1), kv(5_000));
    private final SendBuffer buffer = new SendBuffer(new SendBudget(0), new ProtobufFormat());
    private final ClientWaiter client = new ClientWaiter();
    private final PieceLoader loader = new PieceLoader(1);
    private final List<ByteString> parts = new ArrayList<>();
    private final List<EtcdError> errors = new ArrayList<>();
    private int completed;
    private int timeouts;

    @Test
    void thePartsFormOneMessage() throws Exception {
        sendAfter(() -> {});

        var whole = ByteString.copyFrom(parts);
        assertThat(parts).allMatch(it -> it.size() <= 2048);
        assertThat(completed).isOne();
        assertThat(whole.asReadOnlyByteBuffer().getInt(1)).isEqualTo(whole.size() - 5);
        assertThat(RangeResponse.parseFrom(whole.substring(5)))
                .isEqualTo(
                        RangeResponse.newBuilder().setCount(3).addAllKvs(stored).build());
    }

    @Test
    void aStalledClientIsCutOffOnlyOnceItsFieldHoldsResources() {
        assertThatThrownBy(() -> sendAfter(() -> buffer.add(1))).isInstanceOf(ClosedChannelException.class);

        assertThat(errors).containsExactly(EtcdError.TIMED_OUT);
        assertThat(timeouts).isEqualTo(3);
    }

    @Test
    void aDisconnectEndsTheSender() {
        assertThatThrownBy(() -> sendAfter(client::close)).isInstanceOf(ClosedChannelException.class);
        assertThat(parts).isEmpty();
    }

    private void sendAfter(Runnable change) throws ClosedChannelException {

        change.run();
        new StoredResponseSender(this, client, loader, this, Duration.ZERO)
                .send(RangeResponse.newBuilder().setCount(3).build(), ProtobufFormat.sizeOf(descriptor(), stored));
    }

    private static KeyValue kv(int bytes) {
        return KeyValue.newBuilder()
                .setValue(ByteString.copyFrom(new byte[bytes]))
                .build();
    }

    @Override
    public FieldDescriptor descriptor() {
        return RangeResponse.getDescriptor().findFieldByName("kvs");
    }

    @Override
    public List<KeyValue> read(int piece) {
        return List.of(stored.get(piece));
    }

    @Override
    public boolean holdsResources() {
        return ++timeouts == 3;
    }

    @Override
    public void sendPart(byte[] part, boolean isLast) {
        parts.add(ByteString.copyFrom(part));
        completed += isLast ? 1 : 0;
    }

    @Override
    public void fail(EtcdError error) {
        errors.add(error);
    }

    @Override
    public SendBuffer buffer() {
        return buffer;
    }

    @Override
    public boolean isReady() {
        return true;
    }
}
