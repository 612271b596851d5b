package turtlelab.etcdctl.v2.auth;

import turtlelab.common.base.LightJson;
import turtlelab.etcdctl.flag.CtlException;
import turtlelab.etcdctl.http.V2HttpRequest;
import turtlelab.etcdctl.http.V2Reply;
import turtlelab.etcdctl.v2.client.V2Invocation;
import turtlelab.etcdctl.v2.client.V2UnavailableException;

/**
 * A client for {@code /v2/auth}; an error ends the command with exit code 1 and the server's
 * message.
 */
final class V2AuthClient {

    static final int FAILED = 1;

    private static final int OK = 200;
    private static final int CREATED = 201;

    private final V2Invocation v2Invocation;

    V2AuthClient(V2Invocation v2Invocation) {
        this.v2Invocation = v2Invocation;
    }

    /** Returns the relative path of a user or role. */
    static String resource(String kind, String name) {
        return kind + "/" + V2HttpRequest.segment(name);
    }

    LightJson get(String resource) {
        return execute(V2HttpRequest.get(path(resource)));
    }

    boolean exists(String resource) {
        return send(V2HttpRequest.get(path(resource))).status() == OK;
    }

    void put(String resource, String json) {
        execute(V2HttpRequest.json(V2HttpRequest.Method.PUT, path(resource), json));
    }

    void delete(String resource) {
        execute(V2HttpRequest.delete(path(resource)));
    }

    private static String path(String resource) {
        return "/v2/auth/" + resource;
    }

    private LightJson execute(V2HttpRequest request) {
        var reply = send(request);
        var json = LightJson.parse(reply.body()).filter(LightJson::isObject);
        if (reply.status() == OK || reply.status() == CREATED) {
            return json.orElseGet(LightJson::nothing);
        }
        var message = json.map(it -> it.at("message").text()).orElse("");
        throw new CtlException(
                FAILED, message.isEmpty() ? v2Invocation.cluster().explainNoJson(reply) : message);
    }

    private V2Reply send(V2HttpRequest request) {
        try {
            return v2Invocation.cluster().send(request);
        } catch (V2UnavailableException e) {
            throw new CtlException(FAILED, e.summary());
        }
    }
}
