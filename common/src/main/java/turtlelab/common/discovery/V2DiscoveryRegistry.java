package turtlelab.common.discovery;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Optional;
import turtlelab.common.base.Json;
import turtlelab.common.http.SimpleHttp;
import turtlelab.common.http.SimpleHttp.Reply;
import turtlelab.common.http.SimpleHttp.Request;

/** A discovery registry at a discovery service, or in the v2 keys of any etcd. */
public final class V2DiscoveryRegistry implements DiscoveryRegistry {
    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final int KEY_NOT_FOUND = 100;
    private static final int KEY_EXISTS = 105;

    private final DiscoveryUrl url;

    public V2DiscoveryRegistry(DiscoveryUrl url) {
        this.url = url;
    }

    @Override
    public Optional<String> size() throws IOException, RegistryException {
        var reply = SimpleHttp.send(Request.get(url.key("_config/size")), TIMEOUT);
        return isMissing(reply)
                ? Optional.empty()
                : Optional.of(requireSuccess(reply).path("node").path("value").asText());
    }

    @Override
    public DiscoveryListing list() throws IOException, RegistryException {
        var reply = SimpleHttp.send(Request.get(url.text() + "/?recursive=false&sorted=true"), TIMEOUT);
        var response = requireSuccess(reply);
        var entries = new ArrayList<DiscoveryEntry>();
        long index = 0;
        for (var node : response.path("node").path("nodes")) {
            var key = node.path("key").asText();
            var id = key.substring(key.lastIndexOf('/') + 1);
            if (!id.startsWith("_") && !node.path("dir").asBoolean()) {
                entries.add(new DiscoveryEntry(
                        id,
                        node.path("value").asText(),
                        node.path("createdIndex").asLong()));
            }
            index = Math.max(index, node.path("modifiedIndex").asLong());
        }
        return new DiscoveryListing(entries, index);
    }

    @Override
    public boolean create(String id, String value) throws IOException, RegistryException {
        var reply = SimpleHttp.send(Request.putForm(url.key(id) + "?prevExist=false", form(value)), TIMEOUT);
        if (code(reply) == KEY_EXISTS || reply.status() == 409) {
            return false;
        }
        requireSuccess(reply);
        return true;
    }

    @Override
    public void put(String id, String value) throws IOException, RegistryException {
        requireSuccess(SimpleHttp.send(Request.putForm(url.key(id), form(value)), TIMEOUT));
    }

    @Override
    public boolean delete(String id) throws IOException, RegistryException {
        var reply = SimpleHttp.send(Request.delete(url.key(id)), TIMEOUT);
        if (isMissing(reply)) {
            return false;
        }
        requireSuccess(reply);
        return true;
    }

    @Override
    public void await(long index, Duration timeout) throws IOException, RegistryException {
        var wait = url.text() + "/?wait=true&recursive=true&waitIndex=" + (index + 1);
        try {
            var reply = SimpleHttp.send(Request.get(wait), timeout);
            if (reply.status() >= 400) {
                throw refused(reply);
            }
        } catch (SocketTimeoutException _) {
            return; // No change: the caller polls again.
        }
    }

    private static String form(String value) {
        return "value=" + URLEncoder.encode(value, StandardCharsets.UTF_8);
    }

    private static boolean isMissing(Reply reply) {
        return code(reply) == KEY_NOT_FOUND || reply.status() == 404;
    }

    private static int code(Reply reply) {
        return Json.read(reply.body()).path("errorCode").asInt();
    }

    private static JsonNode requireSuccess(Reply reply) throws IOException, RegistryException {
        if (reply.status() >= 500) {
            throw new IOException("status " + reply.status());
        }
        if (reply.status() >= 300) {
            throw refused(reply);
        }
        var response = Json.read(reply.body());
        if (!response.path("node").isObject()) {
            throw new RegistryException("bad discovery endpoint");
        }
        return response;
    }

    /** Formats the error as etcd's client does: {@code 100: Key not found (/disc/none) [6]}. */
    private static RegistryException refused(Reply reply) {
        var error = Json.read(reply.body());
        return error.path("errorCode").isInt()
                ? new RegistryException("%d: %s (%s) [%d]"
                        .formatted(
                                error.path("errorCode").asInt(),
                                error.path("message").asText(),
                                error.path("cause").asText(),
                                error.path("index").asLong()))
                : new RegistryException("bad discovery endpoint (status " + reply.status() + ")");
    }
}
