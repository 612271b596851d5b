package turtlelab.etcdctl.display;

import turtlelab.api.HashKVResponse;

/** An endpoint's KV hash. */
public record EndpointHash(String endpoint, HashKVResponse response) {

    String hash() {
        return Integer.toUnsignedString(response.getHash());
    }
}
