package turtlelab.labctl.cli.support;

import java.util.concurrent.CountDownLatch;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;
import turtlelab.labctl.provider.CliSession;

/** A mixin that provides the session and its output to commands that need no lab. */
@Command
public final class SessionMixin {

    @Spec(Spec.Target.MIXEE)
    private @Nullable CommandSpec spec;

    public CliSession session() {
        if (spec == null) {
            throw new IllegalStateException("used outside of a command line");
        }
        return ((CliSession.Source) spec.root().userObject()).session();
    }

    /** Prints a line of the result to stdout. */
    public void print(String line) {
        session().streams().out().println(line);
    }

    /** Prints a line to stderr. */
    public void printErr(String line) {
        session().streams().err().println(line);
    }

    /** Blocks until the thread is interrupted or the process exits; for servers. */
    public void awaitInterrupt() throws InterruptedException {
        new CountDownLatch(1).await();
    }
}
