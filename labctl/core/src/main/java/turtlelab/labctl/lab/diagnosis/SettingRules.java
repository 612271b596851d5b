package turtlelab.labctl.lab.diagnosis;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import turtlelab.common.client.RemoteMember;
import turtlelab.labctl.lab.NodeConf;
import turtlelab.labctl.lab.SettingEdit;
import turtlelab.labctl.lab.status.MemberReport;

/** The rules that decide which edits of a node's settings are wrong, and which are suspects once the node fails. */
record SettingRules(Evidence evidence, NodeEvidence node) {
    private static final Pattern LITERAL_URL = Pattern.compile("https?://([0-9.]+|localhost):\\d+");

    /** An edit that does harm even if the node looks healthy. */
    Optional<Finding> findHarmful() {
        var forced = node.editsOf(List.of("ETCD_FORCE_NEW_CLUSTER")).stream()
                .filter(it -> !it.value().equals(Optional.of("false")))
                .toList();
        if (!forced.isEmpty()) {
            return blame(forced, "it drops all other members at every start");
        }
        var data = node.data();
        if (data.leftBehind().isPresent()) {
            long revision = evidence.revisionOf(node.node());
            if (!data.hasWal() || (revision > 0 && data.leftBehind().get().revision() > revision)) {
                return blame(
                        node.editsOf(NodeConf.DIRECTORIES),
                        "its data is not where its settings say, but still in the lab's directory");
            }
        }
        return Optional.empty();
    }

    /**
     * An edit after which the member list sends clients to an address that is not the node's. Host names are not
     * resolved.
     */
    Optional<Finding> findWrongClientUrl() {
        var published = member().map(RemoteMember::clientUrls).orElse(List.of());
        var own = node.network().urls().client();
        if (published.isEmpty()
                || published.contains(own)
                || !published.stream().allMatch(LITERAL_URL.asMatchPredicate())) {
            return Optional.empty();
        }
        return blame(
                node.editsOf(NodeConf.CLIENT_URLS),
                "it advertises %s to clients, but listens at %s".formatted(String.join(",", published), own));
    }

    /** The edits that can be undone without undoing a move of the node's data, or one that the member list has. */
    List<SettingEdit> suspects() {
        var suspects = new ArrayList<>(node.edits());
        if (node.data().hasWal() && node.data().leftBehind().isEmpty()) {
            suspects.removeAll(node.editsOf(NodeConf.DIRECTORIES));
        }
        if (isMoved(NodeConf.PEER_URLS, node.network().urls().peer(), RemoteMember::peerUrls)) {
            suspects.removeAll(node.editsOf(NodeConf.PEER_URLS));
        }
        if (isMoved(NodeConf.CLIENT_URLS, node.network().urls().client(), RemoteMember::clientUrls)) {
            suspects.removeAll(node.editsOf(NodeConf.CLIENT_URLS));
        }
        return suspects;
    }

    List<SettingEdit> suspectAddresses() {
        return suspects().stream()
                .filter(it ->
                        NodeConf.PEER_URLS.contains(it.variable()) || NodeConf.CLIENT_URLS.contains(it.variable()))
                .toList();
    }

    /** The suspects whose variable ends in this text. */
    List<SettingEdit> suspectsEndingIn(String suffix) {
        return suspects().stream().filter(it -> it.variable().endsWith(suffix)).toList();
    }

    /** Whether the node both listens for peers and is advertised at a new URL. */
    boolean hasNewPeerUrl() {
        return areAllSetTo(NodeConf.PEER_URLS, node.network().urls().peer());
    }

    private boolean isMoved(List<String> variables, String url, Function<RemoteMember, List<String>> listed) {
        return areAllSetTo(variables, url)
                && member().map(it -> listed.apply(it).contains(url))
                        .orElse(node.network().taken().isEmpty());
    }

    private boolean areAllSetTo(List<String> variables, String url) {
        return node.editsOf(variables).stream()
                        .filter(it -> it.value().orElse("").contains(url))
                        .count()
                == variables.size();
    }

    private Optional<RemoteMember> member() {
        return evidence.status().member(node.node()).map(MemberReport::member);
    }

    /** A finding that states the symptom and these edits; empty if there are none. */
    Optional<Finding> blame(List<SettingEdit> edits, String symptom) {
        if (edits.isEmpty()) {
            return Optional.empty();
        }
        var text = edits.stream()
                .map(SettingEdit::describe)
                .collect(Collectors.joining(", ", symptom + "; its settings differ from the lab's: ", ""));
        return Optional.of(Finding.of(Cause.SETTING, node.node(), text)
                .about(edits.stream().map(SettingEdit::flag).toList()));
    }
}
