package turtlelab.etcdctl.display;

import io.etcd.jetcd.api.HashKVResponse;

/** An endpoint's KV hash. */
public record EndpointHash(String endpoint, HashKVResponse response) {

    String hash() {
        return Integer.toUnsignedString(response.getHash());
    }
}
