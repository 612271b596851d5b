package turtlelab.node.grpc.server;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.Message;
import io.grpc.MethodDescriptor;
import java.io.IOException;
import java.io.InputStream;
import java.util.Objects;
import turtlelab.node.grpc.EtcdError;

/**
 * A parsed request or a parse error. An exception from the marshaller would end the call with a generic "application error"; this type lets the client get a specific one.
 */
sealed interface Incoming<Q extends Message> {
    record Read<Q extends Message>(Q message) implements Incoming<Q> {}

    record Unreadable<Q extends Message>(EtcdError why) implements Incoming<Q> {}

    /**
 * The recursion limit that protects the stack: several times the deepest valid transaction.
 */
    int MOST_LEVELS = 1000;

    /**
 * Wraps a method so that parse errors are delivered instead of thrown.
 */
    static <Q extends Message, A> MethodDescriptor<Incoming<Q>, A> of(
            MethodDescriptor<Q, A> method) {
        var prototype =
                ((MethodDescriptor.PrototypeMarshaller<Q>) method.getRequestMarshaller())
                        .getMessagePrototype();
        // gRPC holds back the request of a unary call until the client half-closes; etcd does not.
        var type =
                method.getType().serverSendsOneMessage()
                        ? MethodDescriptor.MethodType.CLIENT_STREAMING
                        : MethodDescriptor.MethodType.BIDI_STREAMING;
        return method.toBuilder(
                        new Reading<>(Objects.requireNonNull(prototype)),
                        method.getResponseMarshaller())
                .setType(type)
                .build();
    }

    /**
 * A marshaller that parses messages of one type.
 */
    record Reading<Q extends Message>(Q prototype)
            implements MethodDescriptor.Marshaller<Incoming<Q>> {
        @Override
        @SuppressWarnings("unchecked") // A parser returns its prototype's type.
        public Incoming<Q> parse(InputStream stream) {
            try {
                var input = CodedInputStream.newInstance(stream);
                input.setRecursionLimit(MOST_LEVELS);
                var message = (Q) prototype.getParserForType().parseFrom(input);
                input.checkLastTagWas(0);
                return new Read<>(message);
            } catch (IOException e) {
                return new Unreadable<>(why(e));
            }
        }

        @Override
        public InputStream stream(Incoming<Q> value) {
            throw new UnsupportedOperationException("requests are only read here");
        }

        /** Nothing but transactions can be nested deeper than a few levels. */
        private static EtcdError why(IOException e) {
            return String.valueOf(e.getMessage()).contains("levels of nesting")
                    ? EtcdError.TOO_MANY_OPERATIONS
                    : EtcdError.UNREADABLE;
        }
    }
}
