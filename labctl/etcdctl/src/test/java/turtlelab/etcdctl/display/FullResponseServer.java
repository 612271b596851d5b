package turtlelab.etcdctl.display;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Server;
import io.grpc.ServerCall;
import io.grpc.ServerServiceDefinition;
import io.grpc.ServiceDescriptor;
import io.grpc.Status;
import io.grpc.netty.NettyServerBuilder;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.TimeUnit;
import turtlelab.api.AuthGrpc;
import turtlelab.api.ClusterGrpc;
import turtlelab.api.KVGrpc;
import turtlelab.api.LeaseGrpc;
import turtlelab.api.MaintenanceGrpc;
import turtlelab.api.WatchGrpc;
import turtlelab.api.WatchResponse;
import turtlelab.common.base.TestTimeouts;

/** A fake member that returns a fixed response to each call, with every field set. */
final class FullResponseServer implements AutoCloseable {

    private static final String HOST = "127.0.0.1";
    private static final int MAX_DEPTH = 4;

    /** Invalid UTF-8 that also looks like a printf format. */
    private static final ByteString BYTES = ByteString.fromHex("00ff25730ac3");

    private final Server server;

    FullResponseServer() throws IOException {
        var builder = NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
        List.of(
                        KVGrpc.getServiceDescriptor(),
                        WatchGrpc.getServiceDescriptor(),
                        LeaseGrpc.getServiceDescriptor(),
                        ClusterGrpc.getServiceDescriptor(),
                        MaintenanceGrpc.getServiceDescriptor(),
                        AuthGrpc.getServiceDescriptor())
                .forEach(it -> builder.addService(serving(it)));
        server = builder.build().start();
    }

    String endpoint() {
        return HOST + ":" + server.getPort();
    }

    private static ServerServiceDefinition serving(ServiceDescriptor service) {
        var definition = ServerServiceDefinition.builder(service);
        service.getMethods().forEach(it -> add(definition, it));
        return definition.build();
    }

    private static <Q, A> void add(ServerServiceDefinition.Builder to, MethodDescriptor<Q, A> it) {
        to.addMethod(it, (call, _) -> {
            call.request(1);
            return new ServerCall.Listener<>() {
                @Override
                public void onMessage(Q request) {
                    respond(call);
                }
            };
        });
    }

    private static <Q, A> void respond(ServerCall<Q, A> call) {
        var method = call.getMethodDescriptor();
        var empty = (Message) method.parseResponse(ByteString.EMPTY.newInput());
        var full = filled(empty.toBuilder(), 0);
        call.sendHeaders(new Metadata());
        for (var each : full instanceof WatchResponse watch ? watchResponses(watch) : List.of(full)) {
            call.sendMessage(method.parseResponse(each.toByteString().newInput()));
        }
        if (method.getType() == MethodDescriptor.MethodType.UNARY) {
            call.close(Status.OK, new Metadata());
        }
    }

    /** The responses of a watch: created, events, then compacted. */
    private static List<WatchResponse> watchResponses(WatchResponse full) {
        var bare = WatchResponse.newBuilder()
                .setHeader(full.getHeader())
                .setWatchId(7)
                .build();
        return List.of(
                bare.toBuilder().setCreated(true).build(),
                bare.toBuilder().addAllEvents(full.getEventsList()).build(),
                bare.toBuilder().setCanceled(true).setCompactRevision(9).build());
    }

    private static Message filled(Message.Builder message, int depth) {
        for (var field : message.getDescriptorForType().getFields()) {
            var choice = field.getContainingOneof();
            if (depth == MAX_DEPTH || (choice != null && message.hasOneof(choice))) continue;
            var value = value(message, field, depth);
            if (field.isRepeated()) {
                message.addRepeatedField(field, value).addRepeatedField(field, value);
            } else {
                message.setField(field, value);
            }
        }
        return message.build();
    }

    private static Object value(Message.Builder of, FieldDescriptor field, int depth) {
        return switch (field.getJavaType()) {
            case MESSAGE -> filled(of.newBuilderForField(field), depth + 1);
            case ENUM -> field.getEnumType().getValues().getLast();
            case BYTE_STRING -> BYTES;
            case STRING -> field.getName();
            case BOOLEAN -> true;
            case LONG -> 300L; // a member with this ID leads, too
            case INT -> 300;
            case FLOAT, DOUBLE -> throw new IllegalArgumentException(field.getFullName());
        };
    }

    @Override
    public void close() throws InterruptedException {
        server.shutdownNow().awaitTermination(TestTimeouts.seconds(5), TimeUnit.SECONDS);
    }
}
