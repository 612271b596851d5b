package turtlelab.common.tls;

/** The documented JSSE system properties that align Java's handshakes with Go's. */
public final class JsseSettings {
    private JsseSettings() {}

    /** Takes effect only before the process first uses TLS. A user's own values win. */
    public static void apply() {
        var properties = System.getProperties();
        // A second handshake could present another certificate than the verified one.
        properties.putIfAbsent("jdk.tls.rejectClientInitiatedRenegotiation", "true");
        // Go's limit. Java's default is too small for a certificate with hundreds of names.
        properties.putIfAbsent("jdk.tls.maxHandshakeMessageSize", "65536");
        // A port has one certificate and needs no SNI; Java would reject a name such as pond_1.
        properties.putIfAbsent("jdk.tls.server.disableExtensions", "server_name");
    }
}
