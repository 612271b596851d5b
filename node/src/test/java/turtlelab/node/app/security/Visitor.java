package turtlelab.node.app.security;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static turtlelab.node.base.Eventually.eventually;

import com.google.protobuf.Message;
import com.google.protobuf.util.JsonFormat;
import io.grpc.CallOptions;
import io.grpc.ClientInterceptors;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.StatusRuntimeException;
import io.grpc.TlsChannelCredentials;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.MetadataUtils;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.util.Base64;
import java.util.regex.Pattern;
import turtlelab.join.base.Http;
import turtlelab.join.base.Json;
import turtlelab.join.tls.Tls;

/**
 * A test client for a node. Requests are JSON with {@code '} for quotes and {@code <text>} for bytes.
 */
record Visitor(String url, Tls tls, String token) {
    static final String DENIED = "etcdserver: permission denied";
    static final String NOBODY = "etcdserver: user name is empty";
    static final String INVALID = "etcdserver: invalid auth token";
    static final Duration LIMIT = Duration.ofSeconds(60);

    static String json(String text) {
        return Pattern.compile("<([^>]*)>")
                .matcher(text.replace('\'', '"'))
                .replaceAll(
                        it ->
                                '"'
                                        + Base64.getEncoder()
                                                .encodeToString(it.group(1).getBytes(UTF_8))
                                        + '"');
    }

    static String password(String user) {
        return "password-of-" + user;
    }

    Visitor with(String other) {
        return new Visitor(url, tls, other);
    }

    Visitor at(String other) {
        return new Visitor(other, tls, token);
    }

    Visitor as(String user) throws IOException {
        return with(
                Json.read(
                                does(
                                        "auth/authenticate",
                                        "{'name':'%s','password':'%s'}"
                                                .formatted(user, password(user))))
                        .path("token")
                        .asText());
    }

    String gets(String path) throws IOException {
        return Http.send(Http.Request.get(url + path), LIMIT, tls).body();
    }

    void awaitHealth() {
        eventually(() -> gets("/health").contains("true"));
    }

    /**
 * Sends through the gateway; returns the first line of the response.
 */
    String asks(String path, String request) throws IOException {
        try (var lines = listens(path, request)) {
            return String.valueOf(lines.readLine());
        }
    }

    BufferedReader listens(String path, String request) throws IOException {
        var connection = tls.open(URI.create(url + "/v3/" + path));
        connection.setReadTimeout((int) LIMIT.toMillis());
        connection.setRequestProperty("Grpc-Metadata-Token", token);
        connection.setDoOutput(true);
        connection.getOutputStream().write(json(request).getBytes(UTF_8));
        return new BufferedReader(
                new InputStreamReader(
                        connection.getResponseCode() < 400
                                ? connection.getInputStream()
                                : connection.getErrorStream(),
                        UTF_8));
    }

    String does(String path, String request) throws IOException {
        var answer = asks(path, request);
        assertThat(answer).startsWith("{").doesNotContain("\"error\"");
        return answer;
    }

    ManagedChannel channel() {
        var place = URI.create(url);
        return NettyChannelBuilder.forAddress(
                        new InetSocketAddress(place.getHost(), place.getPort()),
                        Tls.isWantedBy(url)
                                ? TlsChannelCredentials.newBuilder()
                                        .keyManager(tls.keys())
                                        .trustManager(tls.trust())
                                        .build()
                                : InsecureChannelCredentials.create())
                .build();
    }

    /**
 * Calls by gRPC; returns the first response or the error. Each call also forges the identity that only a certificate may provide.
 */
    <Q, A> String calls(MethodDescriptor<Q, A> method, String request) throws IOException {
        var message = ((Message) method.parseRequest(InputStream.nullInputStream())).toBuilder();
        JsonFormat.parser().merge(json(request), message);
        var headers = new Metadata();
        headers.put(Metadata.Key.of("token", Metadata.ASCII_STRING_MARSHALLER), token);
        headers.put(
                Metadata.Key.of("certified-bin", Metadata.BINARY_BYTE_MARSHALLER),
                "root".getBytes(UTF_8));
        var channel = channel();
        try {
            return String.valueOf(
                    ClientCalls.blockingServerStreamingCall(
                                    ClientInterceptors.intercept(
                                            channel,
                                            MetadataUtils.newAttachHeadersInterceptor(headers)),
                                    method,
                                    CallOptions.DEFAULT.withDeadlineAfter(LIMIT),
                                    method.parseRequest(message.build().toByteString().newInput()))
                            .next());
        } catch (StatusRuntimeException e) {
            return e.getStatus().getCode() + " " + e.getStatus().getDescription();
        } finally {
            channel.shutdownNow();
        }
    }

    /**
 * Adds a user with a role of the same name; permissions are {@code TYPE KEY [END]}.
 */
    void adds(String user, String... permissions) throws IOException {
        does("auth/user/add", "{'name':'%s','password':'%s'}".formatted(user, password(user)));
        does("auth/role/add", "{'name':'%s'}".formatted(user));
        does("auth/user/grant", "{'user':'%s','role':'%1$s'}".formatted(user));
        for (var permission : permissions) {
            var words = (permission + " ").split(" ", -1);
            does(
                    "auth/role/grant",
                    "{'name':'%s','perm':{'permType':'%s','key':<%s>,'range_end':<%s>}}"
                            .formatted(user, words[0], words[1], words[2]));
        }
    }

    /**
 * Adds root, whose secret is attached to lease 7, and alice, and enables auth. Returns root.
 */
    Visitor setsUp() throws IOException {
        awaitHealth();
        adds("root");
        adds("alice", "READ one", "READWRITE app/ app0", "WRITE log/ log0");
        does("lease/grant", "{'ID':7,'TTL':3600}");
        does("kv/put", "{'key':<secret>,'lease':7}");
        does("auth/enable", "{}");
        return as("root");
    }
}
