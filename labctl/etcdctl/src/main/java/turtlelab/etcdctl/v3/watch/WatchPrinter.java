package turtlelab.etcdctl.v3.watch;

import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.Lock;
import java.util.stream.Collectors;
import turtlelab.api.Event;
import turtlelab.api.WatchResponse;
import turtlelab.common.base.StdStreams;
import turtlelab.common.text.GoText;
import turtlelab.etcdctl.display.Display;
import turtlelab.etcdctl.flag.CtlException;
import turtlelab.etcdctl.process.ChildCommand;
import turtlelab.etcdctl.v3.CtlErrors;

/**
 * A sink that prints watch responses and runs a command for each event.
 *
 * @param lock held while printing, so that the output of watches does not interleave
 * @param command empty for none
 */
record WatchPrinter(Display display, StdStreams streams, Lock lock, List<String> command)
        implements ResumingWatch.Sink {

    @Override
    public void accept(WatchResponse response, String cancelReason) {
        lock.lock();
        try {
            write(response, cancelReason);
        } finally {
            lock.unlock();
        }
        if (!command.isEmpty()) {
            response.getEventsList().forEach(it -> run(it, response.getHeader().getRevision()));
        }
    }

    private void write(WatchResponse response, String cancelReason) {
        if (!cancelReason.isEmpty()) {
            streams.err().println("watch was canceled (" + cancelReason + ")");
        } else if (response.getEventsCount() == 0) {
            streams.out().println("progress notify: " + response.getHeader().getRevision());
        }
        display.watch(response);
    }

    private void run(Event event, long revision) {
        var pair = event.getKv();
        var environment = Map.of(
                "ETCD_WATCH_REVISION", String.valueOf(revision),
                "ETCD_WATCH_EVENT_TYPE", GoText.quoted(event.getType().name()),
                "ETCD_WATCH_KEY", GoText.quoted(pair.getKey().toByteArray()),
                "ETCD_WATCH_VALUE", GoText.quoted(pair.getValue().toByteArray()));
        var failure = new ChildCommand(command, environment).run(streams);
        if (failure.isPresent()) {
            throw new CtlException(
                    CtlErrors.FAILED,
                    "command %s error (%s)"
                            .formatted(quotedCommand(), failure.get().message()));
        }
    }

    private String quotedCommand() {
        return command.stream().map(GoText::quoted).collect(Collectors.joining(" ", "[", "]"));
    }
}
