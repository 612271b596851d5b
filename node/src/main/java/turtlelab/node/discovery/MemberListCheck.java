package turtlelab.node.discovery;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.stream.Stream;
import turtlelab.node.base.UrlSet;
import turtlelab.node.state.MemberTable.MemberInfo;

/**
 * A comparison, by peer URL, of a running cluster's members with a joining node's member list.
 *
 * @param listed matched members, by their name in the list
 * @param unlisted members missing from the list
 * @param nonMembers list entries that are not members
 */
record MemberListCheck(Map<String, MemberInfo> listed, List<MemberInfo> unlisted, Map<String, UrlSet> nonMembers) {

    static MemberListCheck of(List<MemberInfo> members, InitialCluster list, UrlComparison comparison) {
        var check = new MemberListCheck(new HashMap<>(), new ArrayList<>(members), new TreeMap<>(list.members()));
        check.match(UrlSet::equals);
        check.match((a, b) -> comparison.difference(a, b).isEmpty()); // uses DNS
        return check;
    }

    private void match(BiPredicate<UrlSet, UrlSet> areSame) {
        unlisted.removeIf(member -> {
            var urls = UrlSet.of(member.peerUrls());
            var name = nonMembers.entrySet().stream()
                    .filter(entry -> areSame.test(urls, entry.getValue()))
                    .map(Map.Entry::getKey)
                    .findFirst();
            name.ifPresent(it -> listed.put(it, member));
            name.ifPresent(nonMembers::remove);
            return name.isPresent();
        });
    }

    /** The member of this name in the list, where list and cluster agree. */
    MemberInfo find(String name) {
        return Optional.ofNullable(listed.get(name)).orElseThrow();
    }

    /** Describes the mismatch in one line that ends with etcd's error; empty if there is none. */
    Optional<String> difference() {
        if (unlisted.isEmpty() && nonMembers.isEmpty()) {
            return Optional.empty();
        }
        var lacks = unlisted.stream().map(MemberListCheck::describeMissing);
        var has = nonMembers.entrySet().stream().map(this::describeExtra);
        return Optional.of("--initial-cluster %s (error validating peerURLs: %s)"
                .formatted(
                        String.join(", and ", Stream.concat(lacks, has).toList()),
                        unlisted.size() == nonMembers.size()
                                ? "no match found for existing member"
                                : "member count is unequal"));
    }

    private static String describeMissing(MemberInfo member) {
        var urls = String.join(",", member.peerUrls());
        return member.name().isEmpty()
                ? "lacks the member at %s, which was added and never started".formatted(urls)
                : "lacks the member %s=%s".formatted(member.name(), urls);
    }

    /** Describes an extra entry, most likely caused by a missing {@code member add}. */
    private String describeExtra(Map.Entry<String, UrlSet> extra) {
        var name = extra.getKey();
        var urls = extra.getValue();
        return "has %s=%s, which is not a member".formatted(name, urls)
                + (unlisted.isEmpty()
                        ? ": run `etcdctl member add %s --peer-urls=%s` first".formatted(name, urls)
                        : "");
    }
}
