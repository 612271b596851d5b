package turtlelab.common.membership.join;

import java.io.IOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import turtlelab.common.base.InParallel;
import turtlelab.common.base.IoErrors;
import turtlelab.common.base.UrlAuthority;
import turtlelab.common.client.GatewayCluster;
import turtlelab.common.client.GatewayException;
import turtlelab.common.client.NodeStatus;
import turtlelab.common.http.ReadTimeoutException;
import turtlelab.common.membership.join.MemberSource.Listed;
import turtlelab.common.tls.TlsErrors;

/**
 * A scanner that finds the live members from a list. It fetches the published client URLs from each
 * peer port, since guessing the port would treat a member on another port as dead.
 */
final class MemberLocator {
    private final JoinRequest request;
    private final JoinJournal journal;

    MemberLocator(JoinRequest request, JoinJournal journal) {
        this.request = request;
        this.journal = journal;
    }

    /**
     * The result of a scan.
     *
     * @param active client URLs of members that know a leader
     * @param leaderless whether a member responds without a leader, or does not serve clients yet
     * @param timedOut whether a member listens but did not respond in time
     * @param hasRun whether members have published client URLs, which requires a leader
     * @param clusters the IDs of all clusters that responded
     * @param rejection a TLS or authentication error of a running member
     */
    record Scan(
            List<String> active,
            boolean leaderless,
            boolean timedOut,
            boolean hasRun,
            Set<Long> clusters,
            Optional<String> rejection) {}

    /**
     * The URLs that timed out, the peer URLs that responded, and the client URLs that those
     * returned.
     */
    private record Responses(Set<String> silent, Set<String> members, Set<String> published, Set<String> rejections) {}

    Scan scan(List<Listed> listed) throws InterruptedException {
        var responses = new Responses(
                ConcurrentHashMap.newKeySet(),
                ConcurrentHashMap.newKeySet(),
                ConcurrentHashMap.newKeySet(),
                ConcurrentHashMap.newKeySet());
        var urls = new LinkedHashSet<String>();
        for (var found : InParallel.map(listed, member -> clientUrls(member, responses))) {
            urls.addAll(found);
        }
        var active = new ArrayList<String>();
        var clusters = new TreeSet<Long>();
        boolean leaderless = false;
        var candidates = List.copyOf(urls);
        var statuses = InParallel.map(candidates, url -> query(url, responses));
        for (int i = 0; i < candidates.size(); i++) {
            var status = statuses.get(i);
            if (status.isEmpty()) {
                continue;
            }
            clusters.add(status.get().clusterId());
            if (status.get().leader() == 0) {
                leaderless = true;
            } else if (!status.get().isLearner()) { // a learner does not serve the member list
                active.add(candidates.get(i));
            }
        }
        boolean timedOut = !responses.silent.isEmpty();
        boolean starting = clusters.isEmpty() && !timedOut && !responses.members.isEmpty();
        return new Scan(
                active,
                leaderless || starting,
                timedOut,
                !responses.published.isEmpty(),
                clusters,
                responses.rejections.stream().sorted().findFirst());
    }

    /** The published client URLs, or the default client port if none are known. */
    private Set<String> clientUrls(Listed listed, Responses responses) {
        var urls = new LinkedHashSet<>(listed.clientUrls());
        for (var peer : listed.peerUrls()) {
            try {
                var members = request.client().peerPort(peer).fetchMembers();
                members.forEach(member -> urls.addAll(member.clientUrls()));
                members.forEach(member -> responses.published.addAll(member.clientUrls()));
                responses.members.add(peer);
            } catch (ReadTimeoutException _) {
                journal.note("%s listens and does not answer".formatted(peer));
                responses.silent.add(peer);
            } catch (IOException e) {
                journal.note("%s: %s".formatted(peer, IoErrors.describe(e)));
                TlsErrors.describe(e).ifPresent(it -> responses.rejections.add(peer + ": " + it));
            }
        }
        if (urls.isEmpty()) {
            listed.peerUrls().forEach(peer -> urls.add(atClientPort(peer)));
        }
        return urls;
    }

    /** The peer URL's scheme says nothing about the client port. */
    private String atClientPort(String peerUrl) {
        return request.credentials()
                .url(UrlAuthority.of(URI.create(peerUrl)).host()
                        + ":"
                        + request.limits().clientPort());
    }

    private Optional<NodeStatus> query(String url, Responses responses) {
        try {
            var status = new GatewayCluster(request.client().at(List.of(url))).status();
            journal.note("probe %s: member %x of cluster %x, leader %x"
                    .formatted(url, status.memberId(), status.clusterId(), status.leader()));
            return Optional.of(status);
        } catch (IOException e) {
            journal.note("probe %s: %s".formatted(url, IoErrors.describe(e)));
            if (e.getCause() instanceof ReadTimeoutException) {
                responses.silent.add(url);
            }
            TlsErrors.describe(e).ifPresent(it -> responses.rejections.add(url + ": " + it));
        } catch (GatewayException e) {
            journal.note("probe %s: %s".formatted(url, e.getMessage()));
            if (e.isDenied()) {
                responses.rejections.add(url + ": " + e.getMessage());
            }
        }
        return Optional.empty();
    }
}
