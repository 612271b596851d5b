package turtlelab.node.grpc.server;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.Message;
import io.grpc.KnownLength;
import io.grpc.MethodDescriptor;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Objects;
import turtlelab.node.grpc.EtcdError;
import turtlelab.node.listener.admission.RequestBudget;

/**
 * A parsed request or a parse error. An exception from the marshaller would end the call with a
 * generic "application error"; this type lets the client get a specific one.
 */
sealed interface IncomingMessage<Q extends Message> {
    record Parsed<Q extends Message>(Q message) implements IncomingMessage<Q> {}

    record Unreadable<Q extends Message>(EtcdError error) implements IncomingMessage<Q> {}

    /** The recursion limit that protects the stack: several times the deepest valid transaction. */
    int MAX_DEPTH = 1000;

    /** Wraps a method so that parse errors are delivered instead of thrown. */
    static <Q extends Message, A> MethodDescriptor<IncomingMessage<Q>, A> of(MethodDescriptor<Q, A> method) {
        var prototype = ((MethodDescriptor.PrototypeMarshaller<Q>) method.getRequestMarshaller()).getMessagePrototype();
        // gRPC holds back the request of a unary call until the client half-closes; etcd does not.
        var type = method.getType().serverSendsOneMessage()
                ? MethodDescriptor.MethodType.CLIENT_STREAMING
                : MethodDescriptor.MethodType.BIDI_STREAMING;
        return method.toBuilder(
                        new RequestMarshaller<>(Objects.requireNonNull(prototype)), method.getResponseMarshaller())
                .setType(type)
                .build();
    }

    /** A marshaller that parses messages of one type. */
    record RequestMarshaller<Q extends Message>(Q prototype)
            implements MethodDescriptor.Marshaller<IncomingMessage<Q>> {
        private static final int MIN_BUFFER_BYTES = 64;
        private static final int MAX_BUFFER_BYTES = 4096;

        @Override
        public IncomingMessage<Q> parse(InputStream stream) {
            try {
                if (stream instanceof KnownLength && stream.available() <= RequestBudget.SMALL_BYTES) {
                    return read(stream);
                }
                var replayable = stream.markSupported() ? stream : new ByteArrayInputStream(stream.readAllBytes());
                replayable.mark(Integer.MAX_VALUE);
                if (!FieldCounter.fitsInMemory(replayable, prototype.getDescriptorForType())) {
                    return new Unreadable<>(EtcdError.TOO_MANY_ELEMENTS);
                }
                replayable.reset();
                return read(replayable);
            } catch (IOException e) {
                return new Unreadable<>(error(e));
            }
        }

        @SuppressWarnings("unchecked") // A parser returns its prototype's type.
        private Parsed<Q> read(InputStream stream) throws IOException {
            // Most requests are far smaller than protobuf's default buffer.
            int bufferBytes = Math.clamp(stream.available(), MIN_BUFFER_BYTES, MAX_BUFFER_BYTES);
            var input = CodedInputStream.newInstance(stream, bufferBytes);
            input.setRecursionLimit(MAX_DEPTH);
            var message = (Q) prototype.getParserForType().parseFrom(input);
            input.checkLastTagWas(0);
            return new Parsed<>(message);
        }

        @Override
        public InputStream stream(IncomingMessage<Q> value) {
            throw new UnsupportedOperationException("requests are only read here");
        }

        /** Nothing but transactions can be nested deeper than a few levels. */
        private static EtcdError error(IOException e) {
            return String.valueOf(e.getMessage()).contains("levels of nesting")
                    ? EtcdError.TOO_MANY_OPERATIONS
                    : EtcdError.UNREADABLE;
        }
    }
}
