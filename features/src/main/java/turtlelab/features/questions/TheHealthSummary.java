package turtlelab.features.questions;

import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import net.serenitybdd.screenplay.Question;
import turtlelab.common.base.StdStreams;
import turtlelab.common.tls.TlsFiles;
import turtlelab.etcdctl.EtcdctlMain;
import turtlelab.etcdctl.context.CtlContext;
import turtlelab.features.abilities.RunTheLab;
import turtlelab.labctl.cert.CertSubject;
import turtlelab.labctl.lab.LiveLab;

/** The last line of {@code labctl ctl cluster-health}. */
public final class TheHealthSummary {

    private TheHealthSummary() {}

    public static Question<String> ofLabctl() {
        return Question.about("the last line of cluster-health")
                .answeredBy(actor -> lastLine(RunTheLab.as(actor).lab().live()));
    }

    private static String lastLine(LiveLab lab) {
        var files = lab.spec().tls() ? lab.authority().files(CertSubject.ROOT) : TlsFiles.NONE;
        var words = List.of(
                "--endpoints=" + lab.endpoints(),
                "--ca-file=" + files.caFile(),
                "--cert-file=" + files.certificate(),
                "--key-file=" + files.key(),
                "cluster-health");
        var out = new ByteArrayOutputStream();
        var printed = new PrintStream(out, true, StandardCharsets.UTF_8);
        var streams = new StdStreams(InputStream.nullInputStream(), printed, printed);
        // cluster-health dials the advertised URLs, which the host of VirtualBox reaches only by forwarded ports.
        var context = new CtlContext(streams, Map.of("ETCDCTL_API", "2"), lab.time()).routedBy(lab::route);
        var _ = EtcdctlMain.run(words, context);
        return out.toString(StandardCharsets.UTF_8).lines().reduce("", (_, line) -> line);
    }
}
