package turtlelab.node.app.security;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import turtlelab.join.tls.TlsFiles;
import turtlelab.node.app.flags.ConfigFailure;
import turtlelab.node.app.flags.Settings;
import turtlelab.node.base.HttpUrl;
import turtlelab.node.base.UrlSet;
import turtlelab.node.tls.Admittance;
import turtlelab.node.tls.CipherSuites;
import turtlelab.node.tls.TlsRules;
import turtlelab.node.tls.TlsVersions;

/**
 * The TLS flags of one port; those of the peer port begin with {@code peer-}.
 */
record TlsFlags(Settings settings, boolean ofPeers) {
    TlsRules rules(Path data) throws ConfigFailure {
        boolean selfMade = generatesCertificate();
        if (!selfMade && !given().hasPapers()) {
            refuseHttps();
        }
        var own = data.resolve("fixtures").resolve(side());
        var files =
                selfMade
                        ? new TlsFiles(
                                own.resolve("cert.pem").toString(),
                                own.resolve("key.pem").toString(),
                                given().authorities())
                        : given();
        try {
            return new TlsRules(
                    files,
                    truth("client-cert-auth") && !ignoresClientCertAuth(),
                    selfMade,
                    admittance(),
                    CipherSuites.parse(settings.text("cipher-suites")),
                    TlsVersions.parse(
                            settings.text("tls-min-version"), settings.text("tls-max-version")));
        } catch (IllegalArgumentException e) {
            throw ConfigFailure.refused(String.valueOf(e.getMessage()));
        }
    }

    private Admittance admittance() throws ConfigFailure {
        if (!ofPeers) {
            return new Admittance(
                    text("client-crl-file"), "", text("client-cert-allowed-hostname"), false);
        }
        var name = text("cert-allowed-cn");
        var host = text("cert-allowed-hostname");
        if (!name.isEmpty() && !host.isEmpty()) {
            throw ConfigFailure.refused(
                    ("AllowedCN and AllowedHostname are mutually"
                                    + " exclusive (cn=\"%s\", hostname=\"%s\")")
                            .formatted(name, host));
        }
        return new Admittance(
                text("crl-file"),
                name,
                host,
                !settings.truth("experimental-peer-skip-client-san-verification"));
    }

    private void refuseHttps() throws ConfigFailure {
        var metrics = ofPeers ? UrlSet.EMPTY : settings.urls("listen-metrics-urls");
        var url =
                Stream.concat(listening().stream(), metrics.urls().stream())
                        .filter(HttpUrl::secure)
                        .findFirst();
        if (url.isEmpty()) {
            return;
        }
        throw ConfigFailure.refused(
                ofPeers
                        ? ("cannot listen on TLS for %s:%d: KeyFile and CertFile are not presented"
                                        + " (--peer-cert-file, --peer-key-file)")
                                .formatted(url.get().host(), url.get().port())
                        : "TLS key/cert (--cert-file, --key-file) must be provided for client url "
                                + url.get()
                                + " with HTTPS scheme");
    }

    /**
 * Warnings about likely misconfigurations.
 */
    List<String> warnings() {
        var all = new ArrayList<String>();
        if (given().hasPapers() && truth("auto-tls")) {
            all.add("ignoring %s auto TLS since certs given".formatted(side()));
        }
        autoTlsWarning().ifPresent(all::add);
        boolean wantsTls =
                !given().equals(TlsFiles.NONE) || truth("auto-tls") || truth("client-cert-auth");
        for (var url : listening()) {
            if (wantsTls && !url.secure() && !url.isSocketFile()) {
                all.add(
                        "The scheme of %s url %s is HTTP: certificates are ignored there; use https://"
                                .formatted(side(), url));
            }
        }
        for (var told :
                settings.urls(ofPeers ? "initial-advertise-peer-urls" : "advertise-client-urls")
                        .urls()) {
            if (listening().stream().noneMatch(it -> it.secure() == told.secure())) {
                all.add(
                        "%s is advertised, but --listen-%s-urls has no %s://: give both one scheme"
                                .formatted(told, side(), told.scheme()));
            }
        }
        return all;
    }

    private Optional<String> autoTlsWarning() {
        if (!generatesCertificate()) {
            return Optional.empty();
        }
        if (ofPeers && restrictsPeers()) {
            return Optional.of(
                    "with a CA file or an allowed name, this member will reject peers that use"
                            + " --peer-auto-tls; give each --peer-cert-file and --peer-key-file");
        }
        if (!truth("client-cert-auth") || !given().authorities().isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(
                ofPeers
                        ? "--peer-client-cert-auth has no effect with --peer-auto-tls: peers are"
                                + " not authenticated"
                        : "--client-cert-auth accepts only the system's CAs; set"
                                + " --trusted-ca-file");
    }

    private boolean generatesCertificate() {
        return truth("auto-tls") && !given().hasPapers();
    }

    /** As in etcd: no CA could verify the certificates that peers generate. */
    private boolean ignoresClientCertAuth() {
        return ofPeers && generatesCertificate() && !restrictsPeers();
    }

    private boolean restrictsPeers() {
        return Stream.of("trusted-ca-file", "cert-allowed-cn", "cert-allowed-hostname")
                .anyMatch(it -> !text(it).isEmpty());
    }

    List<HttpUrl> listening() {
        return settings.urls("listen-" + side() + "-urls").urls();
    }

    private TlsFiles given() {
        return new TlsFiles(text("cert-file"), text("key-file"), text("trusted-ca-file"));
    }

    private String side() {
        return ofPeers ? "peer" : "client";
    }

    private String text(String flag) {
        return settings.text(ofPeers ? "peer-" + flag : flag);
    }

    private boolean truth(String flag) {
        return settings.truth(ofPeers ? "peer-" + flag : flag);
    }
}
