package turtlelab.labctl.cert;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import turtlelab.common.host.HostSystem;
import turtlelab.common.tls.CertificateInfo;
import turtlelab.common.tls.CertifiedKey;
import turtlelab.common.tls.Pem;
import turtlelab.common.tls.TlsFileException;
import turtlelab.drivers.api.Driver;
import turtlelab.drivers.api.DriverCapability;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.drivers.exec.CommandFailedException;
import turtlelab.drivers.exec.LabException;
import turtlelab.drivers.exec.NodePath;
import turtlelab.drivers.exec.ShellCommand;
import turtlelab.drivers.machine.MachineDriver;

/** A node's two certificates, and their copies in the folder {@code tls} beside its settings. */
public record NodeCertificates(LabCa ca, Driver driver, NodeSpec node, String address) {
    private static final int CLIENT_PORT = 2379;

    /** How far from its own address a peer certificate names those of other nodes. */
    private static final int NEIGHBOURS = 10;

    /**
     * Restricts the folder before a key is written. On a machine the daemon has its own account.
     */
    private static final String CREATE_FOLDER = "umask 077 && mkdir -p \"$0\" && chmod 700 \"$0\"";

    private static final String RESTRICT_KEYS = "chmod 600 \"$0\"/*.key && case $0 in"
            + " /etc/turtled/tls) chown -R turtled \"$0\" ;; /etc/etcd/tls) chown -R etcd \"$0\" ;; esac";

    private static final String CONVERT_CRL =
            "cd \"$0\" && grep -v ^----- crl.pem | base64 -di >crl.part && mv crl.part crl.der";

    public List<CertSubject> subjects() {
        return List.of(server(), peer());
    }

    private CertSubject server() {
        return new CertSubject(node.name() + "-server", "", hosts(Stream.empty()));
    }

    private CertSubject peer() {
        return new CertSubject(
                node.name() + "-peer",
                CertSubject.PEER_CN,
                hosts(Stream.concat(relayAddress().stream(), aliasAddresses())));
    }

    private List<String> hosts(Stream<String> more) {
        return Stream.concat(
                        Stream.of(address(), node.local(), node.vm(), node.name(), "localhost", "127.0.0.1"),
                        Stream.concat(externalAddress().stream(), more))
                .distinct()
                .toList();
    }

    /** The address that labctl connects to, which differs for a cloud machine once it exists. */
    private Optional<String> externalAddress() {
        try {
            return Optional.of(driver.endpoint(node, CLIENT_PORT).replaceFirst(":\\d+$", ""));
        } catch (LabException _) {
            return Optional.empty();
        }
    }

    /** The source address of relayed peers, which their certificates must name. Sends no packet. */
    private Optional<String> relayAddress() {
        if (!driver.capabilities().contains(DriverCapability.RELAY)) {
            return Optional.empty();
        }
        try (var socket = new DatagramSocket()) {
            socket.connect(new InetSocketAddress(address(), CLIENT_PORT));
            return Optional.of(socket.getLocalAddress().getHostAddress());
        } catch (IOException _) { // its network does not exist yet
            return Optional.empty();
        }
    }

    /**
     * The other source addresses of peers on loopback aliases. A connection to an alias comes from that alias, so
     * without a relay each node sees its own address. The list includes the addresses of nodes that are added later.
     */
    private Stream<String> aliasAddresses() {
        if (!address().startsWith("127.") || HostSystem.current() != HostSystem.MAC) {
            return Stream.empty();
        }
        int dot = node.local().lastIndexOf('.') + 1;
        int own = Integer.parseInt(node.local().substring(dot));
        return IntStream.rangeClosed(Math.max(1, own - NEIGHBOURS), Math.min(254, own + NEIGHBOURS))
                .mapToObj(it -> node.local().substring(0, dot) + it);
    }

    /** Installs the TLS files on a created node, and returns the settings that refer to them. */
    public Map<String, String> install() {
        ca.initialize();
        for (var subject : subjects()) {
            ca.issueIfMissing(subject, LabCa.DEFAULT_VALIDITY);
            var info = new CertificateInfo(
                    Pem.certificates(ca.certificate(subject)).getFirst());
            if (!subject.hosts().stream().allMatch(info::isValidFor)) {
                ca.renew(subject, Duration.between(Instant.now(), info.notAfter()));
            }
        }
        upload();
        return settings();
    }

    /** The settings that refer to the node's TLS files. */
    public Map<String, String> settings() {
        var settings = new TreeMap<String, String>();
        addSettings("ETCD_", server(), settings);
        addSettings("ETCD_PEER_", peer(), settings);
        var pem = pathOnNode(ca.revocations()).toString();
        var crl = isEtcdMachine() ? derCrl(pem) : pem;
        settings.put("ETCD_CLIENT_CRL_FILE", crl);
        settings.put("ETCD_PEER_CRL_FILE", crl);
        settings.put("ETCD_PEER_CERT_ALLOWED_CN", CertSubject.PEER_CN);
        return settings;
    }

    private void addSettings(String prefix, CertSubject subject, Map<String, String> settings) {
        settings.put(prefix + "CERT_FILE", pathOnNode(ca.certificate(subject)).toString());
        settings.put(prefix + "KEY_FILE", pathOnNode(ca.key(subject)).toString());
        settings.put(
                prefix + "TRUSTED_CA_FILE",
                pathOnNode(ca.certificate(LabCa.SELF)).toString());
        settings.put(prefix + "CLIENT_CERT_AUTH", "true");
    }

    /**
     * Updates each of the node's copies atomically; the daemon uses them for its next connection.
     */
    public void upload() {
        var files = new ArrayList<>(List.of(ca.certificate(LabCa.SELF), ca.revocations()));
        subjects().forEach(it -> files.addAll(List.of(ca.key(it), ca.certificate(it))));
        var shell = driver.shell(node);
        shell.expect(ShellCommand.of("/bin/sh", "-c", CREATE_FOLDER, folder().toString()));
        files.forEach(it -> shell.write(pathOnNode(it), LabCa.text(it)));
        if (isEtcdMachine()) {
            shell.expect(ShellCommand.of("/bin/sh", "-c", CONVERT_CRL, folder().toString()));
        }
        shell.expect(ShellCommand.of("/bin/sh", "-c", RESTRICT_KEYS, folder().toString()));
        if (!driver.hasInstalledDaemon()) {
            writeDerCrl();
        }
    }

    private boolean isEtcdMachine() {
        return driver instanceof MachineDriver machines && machines.unit().isEtcd();
    }

    /** The DER copy of a node's CRL, which every etcd reads; 3.6 rejects PEM. */
    public static String derCrl(String file) {
        return file.replaceFirst("/tls/crl\\.pem$", "/tls/crl.der");
    }

    /** Converts the CRL of a node on this machine. */
    public void writeDerCrl() {
        var pem = pathOnNode(ca.revocations()).onHost();
        if (Files.notExists(pem)) {
            return;
        }
        try {
            var next = Files.write(Files.createTempFile(folder().onHost(), "crl", ".part"), Pem.crlAsDer(pem));
            Files.move(next, Path.of(derCrl(pem.toString())), StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Validates the copies on the node, each with its key and with the CA file that it is used with. */
    public List<CertStatus> inspect() {
        boolean trustsLab = trustsLab();
        var all = new ArrayList<CertStatus>();
        for (var subject : subjects()) {
            var status = CertStatus.of(ca, subject, Optional.of(address()), () -> readCertificates(subject));
            var defect = trustsLab ? status.defect() : CertProblem.WRONG_CA_FILE;
            if (defect.isNone()) {
                defect = findPairDefect(subject, status.info().orElseThrow());
            }
            all.add(new CertStatus(subject, status.info(), defect));
        }
        return all;
    }

    private boolean trustsLab() {
        try {
            return readCertificates(LabCa.SELF)
                    .contains(Pem.certificates(ca.certificate(LabCa.SELF)).getFirst());
        } catch (TlsFileException | CommandFailedException _) {
            return false;
        } catch (LabException _) { // The machine is away, which the certificates' own defect says.
            return true;
        }
    }

    private CertProblem findPairDefect(CertSubject subject, CertificateInfo info) {
        if (!subject.commonName().isEmpty() && !subject.commonName().equals(info.commonName())) {
            return CertProblem.other(
                    "without the common name '%s', which its peers require".formatted(subject.commonName()));
        }
        var file = Path.of(pathOnNode(ca.key(subject)).toString());
        try {
            var pair = new CertifiedKey(List.of(info.certificate()), Pem.privateKey(file, readText(ca.key(subject))));
            return pair.isMatching(file)
                    ? CertProblem.NONE
                    : CertProblem.other("installed with the key of another certificate");
        } catch (TlsFileException | LabException e) {
            return CertProblem.other("installed with an unreadable key (" + e.getMessage() + ")");
        }
    }

    private List<X509Certificate> readCertificates(CertSubject subject) {
        var file = ca.certificate(subject);
        return Pem.certificates(Path.of(pathOnNode(file).toString()), readText(file));
    }

    /** Reads the node's copy of this file of the CA's folder. */
    private String readText(Path file) {
        return driver.shell(node).expect(ShellCommand.of("cat", pathOnNode(file).toString()));
    }

    private NodePath pathOnNode(Path file) {
        return folder().resolve(ca.folder().relativize(file).toString());
    }

    private NodePath folder() {
        return driver.location(node).conf().resolveSibling("tls");
    }
}
