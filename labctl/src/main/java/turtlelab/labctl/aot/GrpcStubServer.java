package turtlelab.labctl.aot;

import com.google.protobuf.Empty;
import io.grpc.HandlerRegistry;
import io.grpc.MethodDescriptor;
import io.grpc.Server;
import io.grpc.ServerMethodDefinition;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.protobuf.ProtoUtils;
import io.grpc.stub.ServerCalls;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** A server whose response to every unary call is empty, which is a valid message of any type. */
record GrpcStubServer(Server server) implements AutoCloseable {
    private static final String HOST = "127.0.0.1";

    static GrpcStubServer start() throws IOException {
        var builder = NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.ofLiteral(HOST), 0));
        return new GrpcStubServer(
                builder.fallbackHandlerRegistry(new CatchAllRegistry()).build().start());
    }

    String url() {
        return "http://%s:%d".formatted(HOST, server.getPort());
    }

    @Override
    public void close() throws InterruptedException {
        server.shutdownNow().awaitTermination(5, TimeUnit.SECONDS);
    }

    private static final class CatchAllRegistry extends HandlerRegistry {
        @Override
        public ServerMethodDefinition<?, ?> lookupMethod(String name, @Nullable String authority) {
            var empty = ProtoUtils.marshaller(Empty.getDefaultInstance());
            var method = MethodDescriptor.newBuilder(empty, empty)
                    .setType(MethodDescriptor.MethodType.UNARY)
                    .setFullMethodName(name);
            return ServerMethodDefinition.create(
                    method.build(), ServerCalls.asyncUnaryCall((_, responses) -> respond(responses)));
        }

        private static void respond(StreamObserver<Empty> responses) {
            responses.onNext(Empty.getDefaultInstance());
            responses.onCompleted();
        }
    }
}
