package turtlelab.etcdctl.http;

/**
 * A complete HTTP response.
 *
 * @param index the v2 store's index; 0 if absent
 */
public record V2Reply(int status, String body, long index) implements V2Response {}
