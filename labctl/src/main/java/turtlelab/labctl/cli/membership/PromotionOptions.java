package turtlelab.labctl.cli.membership;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;
import turtlelab.common.base.Clock;
import turtlelab.common.membership.join.JoinRequest;
import turtlelab.common.membership.join.JoinResult;
import turtlelab.common.membership.join.LearnerPromotion;
import turtlelab.drivers.exec.LabException;
import turtlelab.drivers.local.DetachedProcess;
import turtlelab.labctl.cli.support.OptionValues;
import turtlelab.labctl.cli.support.SessionMixin;
import turtlelab.labctl.lab.ChildJvm;
import turtlelab.labctl.provider.CliSession;

/** The options with which {@code labctl join} promotes the learner that it has added. */
final class PromotionOptions {

    private static final Duration DETACHED_TIMEOUT = Duration.ofMinutes(10);
    private static final String LEARNER_ID = "--promote-id";
    private static final String CLUSTER = "--promote-in";

    @Option(
            names = "--wait",
            paramLabel = "DURATION",
            description =
                    "After printing, wait until the node has started and caught up, and promote it to voting member.")
    private Optional<String> wait = Optional.empty();

    @Option(
            names = "--detach",
            description = "Exit after printing, and leave that promotion to a background process,"
                    + " as `turtled $(labctl join -o flags …)` needs. It waits for --wait, or for 10 minutes.")
    private boolean detach;

    /** These two tell the background process what its parent has done. */
    @Option(names = LEARNER_ID, hidden = true)
    private long learnerId;

    @Option(names = CLUSTER, hidden = true)
    private String cluster = "";

    @Spec(Spec.Target.MIXEE)
    private @Nullable CommandSpec command;

    /** The join that this process only has to finish; empty unless it is the background process. */
    Optional<JoinResult.Join> inheritedJoin() {
        return cluster.isEmpty()
                ? Optional.empty()
                : Optional.of(new JoinResult.Join(learnerId, List.of(), cluster, true));
    }

    /** Promotes the new member, leaves that to a background process, or says how to do it. */
    void finish(JoinResult.Join joined, JoinRequest request, String name, SessionMixin run)
            throws InterruptedException {
        var limit = wait.map(it -> OptionValues.duration("--wait", it)).orElse(DETACHED_TIMEOUT);
        if (detach && cluster.isEmpty()) {
            if (joined.learner()) {
                run.printErr("%s joins as a learner, and a background process promotes it: see %s"
                        .formatted(name, startBackgroundProcess(joined, run.session())));
            }
        } else if (detach || wait.isPresent()) {
            promote(joined, request, limit);
            run.printErr("%x promoted to voting member".formatted(joined.id()));
        } else if (joined.learner()) {
            run.printErr(("%s joins as a learner: once it runs, `etcdctl member promote %x` makes it a voter."
                            + " With --detach labctl does that, and with --no-learner it votes at once.")
                    .formatted(name, joined.id()));
        }
    }

    /** Repeats this command line in a process that holds none of the caller's streams, and returns its log. */
    private Path startBackgroundProcess(JoinResult.Join joined, CliSession session) {
        var args = new ArrayList<>(Objects.requireNonNull(command)
                .root()
                .commandLine()
                .getParseResult()
                .expandedArgs());
        args.addAll(List.of(LEARNER_ID + "=" + joined.id(), CLUSTER + "=" + joined.initialCluster()));
        try {
            var home = Files.createTempDirectory("labctl-join-");
            var log = home.resolve("promotion.log");
            new DetachedProcess(home, log).launch(List.of(), ChildJvm.labctl(args), builder -> {
                builder.directory(session.folder().toFile());
                session.environment().forEach(builder.environment()::putIfAbsent);
            });
            return log;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void promote(JoinResult.Join joined, JoinRequest request, Duration limit)
            throws InterruptedException {
        var why = LearnerPromotion.of(joined, request.client(), Clock.SYSTEM).await(joined.id(), limit);
        if (why.isPresent()) {
            throw LabException.unavailable(
                    "%x was not promoted after %d s: %s".formatted(joined.id(), limit.toSeconds(), why.get()));
        }
    }
}
