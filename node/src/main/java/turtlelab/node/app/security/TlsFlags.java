package turtlelab.node.app.security;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import turtlelab.common.tls.TlsFiles;
import turtlelab.node.app.flags.ConfigException;
import turtlelab.node.app.flags.FlagSettings;
import turtlelab.node.base.HttpUrl;
import turtlelab.node.base.UrlSet;
import turtlelab.node.tls.CipherSuites;
import turtlelab.node.tls.ClientCertPolicy;
import turtlelab.node.tls.PortTlsConfig;
import turtlelab.node.tls.TlsVersions;

/** The TLS flags of one port; those of the peer port begin with {@code peer-}. */
record TlsFlags(FlagSettings settings, boolean ofPeers) {
    PortTlsConfig rules(Path data) throws ConfigException {
        boolean selfSigned = generatesCertificate();
        if (!selfSigned && !given().hasIdentity()) {
            refuseHttps();
        }
        var own = data.resolve("fixtures").resolve(side());
        var files = selfSigned
                ? new TlsFiles(
                        own.resolve("cert.pem").toString(),
                        own.resolve("key.pem").toString(),
                        given().caFile())
                : given();
        try {
            return new PortTlsConfig(
                    files,
                    new TlsFiles(text("client-cert-file"), text("client-key-file"), files.caFile()),
                    bool("client-cert-auth") && !ignoresClientCertAuth(),
                    selfSigned,
                    Duration.ofDays(365 * settings.number("self-signed-cert-validity")),
                    clientCertPolicy(),
                    CipherSuites.parse(settings.text("cipher-suites")),
                    TlsVersions.parse(settings.text("tls-min-version"), settings.text("tls-max-version")));
        } catch (IllegalArgumentException e) {
            throw ConfigException.refused(String.valueOf(e.getMessage()));
        }
    }

    private ClientCertPolicy clientCertPolicy() throws ConfigException {
        if (!ofPeers) {
            return new ClientCertPolicy(text("client-crl-file"), "", text("client-cert-allowed-hostname"), false);
        }
        var name = text("cert-allowed-cn");
        var host = text("cert-allowed-hostname");
        if (!name.isEmpty() && !host.isEmpty()) {
            throw ConfigException.refused(
                    "AllowedCN and AllowedHostname are mutually exclusive (cn=\"%s\", hostname=\"%s\")"
                            .formatted(name, host));
        }
        return new ClientCertPolicy(text("crl-file"), name, host, !settings.bool("peer-skip-client-san-verification"));
    }

    private void refuseHttps() throws ConfigException {
        var metrics = ofPeers ? UrlSet.EMPTY : settings.urls("listen-metrics-urls");
        var url = Stream.concat(listening().stream(), metrics.urls().stream())
                .filter(HttpUrl::secure)
                .findFirst();
        if (url.isEmpty()) {
            return;
        }
        if (ofPeers) {
            var address = url.get().host() + ":" + url.get().port();
            throw ConfigException.refused("cannot listen on TLS for " + address
                    + ": KeyFile and CertFile are not presented (--peer-cert-file, --peer-key-file)");
        }
        throw ConfigException.refused(
                "TLS key/cert (--cert-file, --key-file) must be provided for client url %s with HTTPS scheme"
                        .formatted(url.get()));
    }

    /** Warnings about likely misconfigurations. */
    List<String> warnings() {
        var all = new ArrayList<String>();
        if (given().hasIdentity() && bool("auto-tls")) {
            all.add("ignoring %s auto TLS since certs given".formatted(side()));
        }
        autoTlsWarning().ifPresent(all::add);
        boolean wantsTls = !given().equals(TlsFiles.NONE) || bool("auto-tls") || bool("client-cert-auth");
        for (var url : listening()) {
            if (wantsTls && !url.secure() && !url.isSocketFile()) {
                all.add("The scheme of %s url %s is HTTP: certificates are ignored there; use https://"
                        .formatted(side(), url));
            }
        }
        for (var advertised : settings.urls(ofPeers ? "initial-advertise-peer-urls" : "advertise-client-urls")
                .urls()) {
            if (listening().stream().noneMatch(it -> it.secure() == advertised.secure())) {
                all.add("%s is advertised, but --listen-%s-urls has no %s://: give both one scheme"
                        .formatted(advertised, side(), advertised.scheme()));
            }
        }
        return all;
    }

    private Optional<String> autoTlsWarning() {
        if (!generatesCertificate()) {
            return Optional.empty();
        }
        if (ofPeers && restrictsPeers()) {
            return Optional.of("with a CA file or an allowed name, this member will reject peers that use"
                    + " --peer-auto-tls; give each --peer-cert-file and --peer-key-file");
        }
        if (!bool("client-cert-auth") || !given().caFile().isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(
                ofPeers
                        ? "--peer-client-cert-auth has no effect with --peer-auto-tls: peers are not authenticated"
                        : "--client-cert-auth accepts only the system's CAs; set --trusted-ca-file");
    }

    private boolean generatesCertificate() {
        return bool("auto-tls") && !given().hasIdentity();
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
        var flags =
                ofPeers ? Stream.of("listen-peer-urls") : Stream.of("listen-client-urls", "listen-client-http-urls");
        return flags.flatMap(it -> settings.urls(it).urls().stream()).toList();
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

    private boolean bool(String flag) {
        return settings.bool(ofPeers ? "peer-" + flag : flag);
    }
}
