package turtlelab.labctl.lab.kube;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import turtlelab.common.tls.CertificateIssuer;
import turtlelab.common.tls.Pem;
import turtlelab.common.tls.Tls;
import turtlelab.common.tls.TlsFiles;
import turtlelab.labctl.cert.LabCa;

/** The control plane's certificates and kubeconfig. Their CA gives no access to etcd. */
record KubeCredentials(Path folder) {
    private static final String KUBECONFIG = """
apiVersion: v1
kind: Config
current-context: turtle-lab
contexts: [{name: turtle-lab, context: {cluster: turtle-lab, user: admin}}]
clusters: [{name: turtle-lab, cluster: {server: "%s", certificate-authority: ca.pem}}]
users: [{name: admin, user: {client-certificate: admin.pem, client-key: admin.key}}]
""";

    /** Issues what is missing. The kubeconfig comes last, and so marks the set as complete. */
    void create(String host, int port) {
        if (Files.notExists(kubeconfig())) {
            var expiry = Instant.now().plus(LabCa.DEFAULT_VALIDITY);
            var ca = CertificateIssuer.createCa(
                    new CertificateIssuer.Request("Turtle Lab", "kubernetes", List.of(), expiry));
            ca.write(certificate("ca"), key("ca"));
            for (var request : List.of(
                    new CertificateIssuer.Request("system:masters", "admin", List.of(), expiry),
                    new CertificateIssuer.Request("Turtle Lab", "apiserver", List.of(host), expiry),
                    new CertificateIssuer.Request("Turtle Lab", "tokens", List.of(), expiry))) {
                var name = request.commonName();
                new CertificateIssuer(ca)
                        .issue(request, CertificateIssuer.newKeys())
                        .write(certificate(name), key(name));
            }
        }
        Pem.write(kubeconfig(), KUBECONFIG.formatted("https://" + host + ":" + port));
    }

    Path kubeconfig() {
        return folder.resolve("kubeconfig");
    }

    Path certificate(String name) {
        return folder.resolve(name + ".pem");
    }

    Path key(String name) {
        return folder.resolve(name + ".key");
    }

    Tls admin() {
        return new TlsFiles(
                        certificate("admin").toString(),
                        key("admin").toString(),
                        certificate("ca").toString())
                .read();
    }
}
