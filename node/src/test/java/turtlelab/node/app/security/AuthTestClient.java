package turtlelab.node.app.security;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static turtlelab.common.fixture.Eventually.eventually;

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
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.util.Base64;
import java.util.regex.Pattern;
import javax.net.ssl.HttpsURLConnection;
import turtlelab.common.base.Json;
import turtlelab.common.base.TestTimeouts;
import turtlelab.common.http.SimpleHttp;
import turtlelab.common.tls.Tls;

/**
 * A test client for a node. Requests are JSON with {@code '} for quotes and {@code <text>} for
 * bytes.
 */
record AuthTestClient(String url, Tls tls, String token) {
    static final String DENIED = "etcdserver: permission denied";
    static final String NO_USER = "etcdserver: user name is empty";
    static final String INVALID = "etcdserver: invalid auth token";
    static final Duration TIMEOUT = TestTimeouts.ofSeconds(60);

    static String json(String text) {
        return Pattern.compile("<([^>]*)>")
                .matcher(text.replace('\'', '"'))
                .replaceAll(it ->
                        '"' + Base64.getEncoder().encodeToString(it.group(1).getBytes(UTF_8)) + '"');
    }

    static String password(String user) {
        return "password-of-" + user;
    }

    AuthTestClient with(String other) {
        return new AuthTestClient(url, tls, other);
    }

    AuthTestClient at(String other) {
        return new AuthTestClient(other, tls, token);
    }

    AuthTestClient as(String user) throws IOException {
        return with(Json.read(
                        postOk("auth/authenticate", "{'name':'%s','password':'%s'}".formatted(user, password(user))))
                .path("token")
                .asText());
    }

    String get(String path) throws IOException {
        return SimpleHttp.send(SimpleHttp.Request.get(url + path), TIMEOUT, tls).body();
    }

    void awaitHealth() {
        eventually("the node is healthy", () -> get("/health"), it -> it.contains("true"));
    }

    /** Sends through the gateway; returns the first line of the response. */
    String post(String path, String request) throws IOException {
        try (var lines = openStream(path, request)) {
            return String.valueOf(lines.readLine());
        }
    }

    BufferedReader openStream(String path, String request) throws IOException {
        var connection = open(tls, url + "/v3/" + path);
        connection.setReadTimeout((int) TIMEOUT.toMillis());
        connection.setRequestProperty("Grpc-Metadata-Token", token);
        connection.setDoOutput(true);
        connection.getOutputStream().write(json(request).getBytes(UTF_8));
        return new BufferedReader(new InputStreamReader(
                connection.getResponseCode() < 400 ? connection.getInputStream() : connection.getErrorStream(), UTF_8));
    }

    String postOk(String path, String request) throws IOException {
        var answer = post(path, request);
        assertThat(answer).startsWith("{").doesNotContain("\"error\"");
        return answer;
    }

    ManagedChannel channel() {
        var place = URI.create(url);
        var credentials = InsecureChannelCredentials.create();
        if (Tls.isHttps(url)) {
            credentials = TlsChannelCredentials.newBuilder()
                    .keyManager(tls.keyManagers())
                    .trustManager(tls.trustManager())
                    .build();
        }
        var address = new InetSocketAddress(place.getHost(), place.getPort());
        return NettyChannelBuilder.forAddress(address, credentials).build();
    }

    /**
     * Calls by gRPC; returns the first response or the error. Each call also forges the identity
     * that only a certificate may provide.
     */
    <Q, A> String call(MethodDescriptor<Q, A> method, String request) throws IOException {
        var message = ((Message) method.parseRequest(InputStream.nullInputStream())).toBuilder();
        JsonFormat.parser().merge(json(request), message);
        var headers = new Metadata();
        headers.put(Metadata.Key.of("token", Metadata.ASCII_STRING_MARSHALLER), token);
        headers.put(Metadata.Key.of("certified-bin", Metadata.BINARY_BYTE_MARSHALLER), "root".getBytes(UTF_8));
        var channel = channel();
        try {
            return String.valueOf(ClientCalls.blockingServerStreamingCall(
                            ClientInterceptors.intercept(channel, MetadataUtils.newAttachHeadersInterceptor(headers)),
                            method,
                            CallOptions.DEFAULT.withDeadlineAfter(TIMEOUT),
                            method.parseRequest(message.build().toByteString().newInput()))
                    .next());
        } catch (StatusRuntimeException e) {
            return e.getStatus().getCode() + " " + e.getStatus().getDescription();
        } finally {
            channel.shutdownNow();
        }
    }

    /** Adds a user with a role of the same name; permissions are {@code TYPE KEY [END]}. */
    void addUser(String user, String... permissions) throws IOException {
        postOk("auth/user/add", "{'name':'%s','password':'%s'}".formatted(user, password(user)));
        postOk("auth/role/add", "{'name':'%s'}".formatted(user));
        postOk("auth/user/grant", "{'user':'%s','role':'%1$s'}".formatted(user));
        for (var permission : permissions) {
            var words = (permission + " ").split(" ", -1);
            postOk(
                    "auth/role/grant",
                    "{'name':'%s','perm':{'permType':'%s','key':<%s>,'range_end':<%s>}}"
                            .formatted(user, words[0], words[1], words[2]));
        }
    }

    /**
     * Adds root, whose secret is attached to lease 7, and alice, and enables auth. Returns root.
     */
    AuthTestClient setUpAuth() throws IOException {
        awaitHealth();
        addUser("root");
        addUser("alice", "READ one", "READWRITE app/ app0", "WRITE log/ log0");
        postOk("lease/grant", "{'ID':7,'TTL':3600}");
        postOk("kv/put", "{'key':<secret>,'lease':7}");
        postOk("auth/enable", "{}");
        return as("root");
    }

    /** The JDK's client, which is independent of the product's. */
    static HttpURLConnection open(Tls tls, String url) throws IOException {
        var connection = (HttpURLConnection) URI.create(url).toURL().openConnection();
        if (connection instanceof HttpsURLConnection secure) {
            secure.setSSLSocketFactory(tls.context().getSocketFactory());
        }
        return connection;
    }
}
