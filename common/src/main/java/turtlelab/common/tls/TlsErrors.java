package turtlelab.common.tls;

import java.security.cert.CertificateParsingException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;
import turtlelab.common.text.Printable;

/** One-line descriptions of handshake failures, with Go's wording where it exists, and the fix. */
public final class TlsErrors {
    static final String EMPTY_SUBJECT =
            "x509: Java cannot read a certificate with an empty subject; give it one, such as O=etcd (no CN is needed)";

    private static final int MAX_CAUSES = 16;
    private static final Pattern ALERT = Pattern.compile("Received fatal alert: (\\w+)");

    private TlsErrors() {}

    /** Describes a failure; empty if it is not a TLS error. */
    public static Optional<String> describe(@Nullable Throwable failure) {
        var causes = Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
                .limit(MAX_CAUSES)
                .toList();
        if (causes.stream().anyMatch(TlsErrors::isEmptySubject)) {
            return Optional.of(EMPTY_SUBJECT);
        }
        return messageOf(CaTrustManager.RejectedException.class, causes)
                .or(() -> messageOf(SSLException.class, causes).map(TlsErrors::translate))
                .map(Printable::line); // certificate content is untrusted
    }

    static boolean isEmptySubject(Throwable failure) {
        return failure instanceof CertificateParsingException
                && Stream.of("subject field is empty", "Empty subject DN", "Empty issuer DN")
                        .anyMatch(String.valueOf(failure.getMessage())::contains);
    }

    private static Optional<String> messageOf(Class<?> kind, List<Throwable> causes) {
        return causes.stream().filter(kind::isInstance).findFirst().map(it -> String.valueOf(it.getMessage()));
    }

    private static String translate(String message) {
        var alert = ALERT.matcher(message);
        if (alert.find()) {
            var name = alert.group(1).replace('_', ' ');
            return "remote error: tls: "
                    + name
                    + (name.contains("certificate") || name.equals("unknown ca")
                            ? "; the other side requires a valid certificate from its CA, and logs the reason"
                            : "");
        }
        if (message.contains("Empty client certificate")) {
            return "tls: client didn't provide a certificate; give it one (--cert, --key)";
        }
        if (Stream.of("not an SSL/TLS record", "nrecognized SSL", "terminated the handshake", "closed while SSL")
                .anyMatch(message::contains)) {
            return "tls: the handshake is not answered; if that port is plain, use http://";
        }
        return "tls: " + message;
    }
}
