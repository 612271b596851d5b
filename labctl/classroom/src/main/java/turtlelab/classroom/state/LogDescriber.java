package turtlelab.classroom.state;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import turtlelab.classroom.event.LabEvent;

/** A describer of what has happened to a log: overwritten entries, and in slow motion commits. */
record LogDescriber(LabViewState before) {
    private static final int MAX_NAMED = 3;
    private static final String UNNAMED = "an entry";

    List<LabEvent.Moment> describe(LabEvent.Log event) {
        var old = before.lastLog(event.name()).filter(it -> it.last().isPresent());
        if (old.isEmpty() || event.last().isEmpty()) {
            return List.of();
        }
        var now = before.with(event).lastLog(event.name()).orElseThrow();
        var moments = new ArrayList<LabEvent.Moment>();
        findOverwrite(old.get(), now).ifPresent(it -> moments.add(moment(LabEvent.Topic.OVERWRITE, now, it)));
        var committed = now.entries().stream()
                .filter(it -> it.index() > old.get().commit() && it.index() <= now.commit())
                .toList();
        if (before.rate() < 1 && !committed.isEmpty()) {
            moments.add(moment(
                    LabEvent.Topic.COMMIT, now, "commits %s, up to index %d".formatted(name(committed), now.commit())));
        }
        return moments;
    }

    private static Optional<String> findOverwrite(LabEvent.Log old, LabEvent.Log now) {
        for (var entry : now.entries()) {
            var lost = old.entries().stream()
                    .filter(it -> it.index() >= entry.index())
                    .toList();
            if (!lost.isEmpty()
                    && lost.getFirst().index() == entry.index()
                    && lost.getFirst().term() != entry.term()) {
                return Optional.of("overwrites %s of term %d at index %d with %s of term %d"
                        .formatted(name(lost), lost.getFirst().term(), entry.index(), name(entry), entry.term()));
            }
        }
        return Optional.empty();
    }

    private static String name(List<LabEvent.Entry> entries) {
        var names = entries.stream().map(LogDescriber::name).toList();
        if (names.size() > MAX_NAMED || Collections.frequency(names, UNNAMED) > 1) {
            return names.size() + " entries";
        }
        return String.join(" and ", names);
    }

    private static String name(LabEvent.Entry entry) {
        if (!entry.key().isEmpty()) {
            return "“" + entry.key() + "”";
        }
        return entry.kind().equals("empty") ? "a no-op" : UNNAMED;
    }

    private static LabEvent.Moment moment(LabEvent.Topic topic, LabEvent.Log log, String text) {
        return new LabEvent.Moment(topic, Optional.of(log.name()), log.name() + " " + text);
    }
}
