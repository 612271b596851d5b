package turtlelab.join.elastic;

import java.io.IOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import turtlelab.join.base.Http;
import turtlelab.join.base.Reason;
import turtlelab.join.base.UrlAuthority;
import turtlelab.join.cluster.Cluster;
import turtlelab.join.cluster.ClusterRefused;
import turtlelab.join.cluster.PeerPort;
import turtlelab.join.elastic.Source.Listed;

/**
 * A scanner that finds the live members from a list. It fetches the published client URLs from each peer port, since guessing the port would treat a member on another port as dead.
 */
final class Scout {
    private final JoinRequest.Limits limits;
    private final Journal journal;

    Scout(JoinRequest.Limits limits, Journal journal) {
        this.limits = limits;
        this.journal = journal;
    }

    /**
 * The result of a scan.
 * @param active client URLs of members that know a leader
 * @param leaderless whether a member responds without a leader, or does not serve clients yet
 * @param late whether a member listens but did not respond in time
 * @param hasRun whether members have published client URLs, which requires a leader
 * @param clusters the IDs of all clusters that responded
 */
    record Sighting(
            List<String> active,
            boolean leaderless,
            boolean late,
            boolean hasRun,
            Set<Long> clusters) {}

    /**
 * The URLs that timed out, the peer URLs that responded, and the client URLs that those returned.
 */
    private record Heard(Set<String> silent, Set<String> members, Set<String> published) {}

    Sighting look(List<Listed> listed) throws InterruptedException {
        var heard =
                new Heard(
                        ConcurrentHashMap.newKeySet(),
                        ConcurrentHashMap.newKeySet(),
                        ConcurrentHashMap.newKeySet());
        var urls = new LinkedHashSet<String>();
        for (var found : each(listed, member -> clientUrls(member, heard))) {
            urls.addAll(found);
        }
        var active = new ArrayList<String>();
        var clusters = new TreeSet<Long>();
        boolean leaderless = false;
        var candidates = List.copyOf(urls);
        var said = each(candidates, url -> ask(url, heard.silent));
        for (int i = 0; i < candidates.size(); i++) {
            var status = said.get(i);
            if (status.isEmpty()) {
                continue;
            }
            clusters.add(status.get().cluster());
            if (status.get().leader() == 0) {
                leaderless = true;
            } else if (!status.get().learner()) { // a learner does not serve the member list
                active.add(candidates.get(i));
            }
        }
        boolean late = !heard.silent.isEmpty();
        boolean starting = clusters.isEmpty() && !late && !heard.members.isEmpty();
        return new Sighting(
                active, leaderless || starting, late, !heard.published.isEmpty(), clusters);
    }

    /**
 * The published client URLs, or the default client port if none are known.
 */
    private Set<String> clientUrls(Listed listed, Heard heard) {
        var urls = new LinkedHashSet<>(listed.clientUrls());
        for (var peer : listed.peerUrls()) {
            try {
                var members = new PeerPort(peer, limits.probe()).ask();
                members.forEach(member -> urls.addAll(member.clientUrls()));
                members.forEach(member -> heard.published.addAll(member.clientUrls()));
                heard.members.add(peer);
            } catch (Http.Silent _) {
                journal.note("%s listens and does not answer".formatted(peer));
                heard.silent.add(peer);
            } catch (IOException e) {
                journal.note("%s: %s".formatted(peer, Reason.of(e)));
            }
        }
        if (urls.isEmpty()) {
            listed.peerUrls().forEach(peer -> urls.add(atClientPort(peer)));
        }
        return urls;
    }

    /**
 * Uses plain HTTP: members with peer TLS may still serve clients without it.
 */
    private String atClientPort(String peerUrl) {
        return "http://%s:%d"
                .formatted(UrlAuthority.of(URI.create(peerUrl)).host(), limits.clientPort());
    }

    private Optional<Cluster.Status> ask(String url, Set<String> silent) {
        try {
            var status = new Cluster(List.of(url), limits.probe()).status();
            journal.note(
                    "probe %s: member %x of cluster %x, leader %x"
                            .formatted(url, status.member(), status.cluster(), status.leader()));
            return Optional.of(status);
        } catch (IOException e) {
            journal.note("probe %s: %s".formatted(url, Reason.of(e)));
            if (e.getCause() instanceof Http.Silent) {
                silent.add(url);
            }
        } catch (ClusterRefused e) {
            journal.note("probe %s: %s".formatted(url, e.getMessage()));
        }
        return Optional.empty();
    }

    private interface Call<T, R> {
        R ask(T item);
    }

    private static <T, R> List<R> each(List<T> items, Call<T, R> call) throws InterruptedException {
        var tasks = new ArrayList<Future<R>>();
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            items.forEach(item -> tasks.add(threads.submit(() -> call.ask(item))));
            var results = new ArrayList<R>();
            for (var task : tasks) {
                results.add(task.get());
            }
            return results;
        } catch (ExecutionException e) {
            throw new IllegalStateException(e.getCause());
        }
    }
}
