package turtlelab.labctl.cli.room;

import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import turtlelab.classroom.room.participant.RoomMembership;
import turtlelab.classroom.store.ProgressStore;
import turtlelab.common.base.Json;

/** {@code labctl room}. */
@Command(
        name = "room",
        header = "Let a trainer see who is at which lesson, and who is stuck.",
        description = "Without a subcommand it shows whether you are in a room, and what you share."
                + " Participants use join, help and leave; the trainer uses the others.",
        synopsisSubcommandLabel = "[COMMAND]",
        subcommands = {
            RoomJoinCommand.class,
            RoomHelpCommand.class,
            RoomLeaveCommand.class,
            RoomServeCommand.class,
            RoomHostCommand.class,
            RoomShowCommand.class,
            RoomSayCommand.class,
            RoomOfferCommand.class,
            RoomNextCommand.class,
            RoomResetCommand.class,
            RoomDismissCommand.class,
            RoomHandoutCommand.class,
            RoomKitCommand.class,
            RoomAttendCommand.class,
        },
        footer = {
            "%nExamples:",
            "  labctl room serve --listen 192.168.1.20",
            "  labctl room join 192.168.1.20 --code K7M-2QX --name Ada",
            "  labctl room"
        })
public final class RoomCommand extends BaseRoomCommand {
    @Option(names = "--json", description = "Print JSON.")
    private boolean json;

    @Override
    void run() {
        var agent = agent();
        agent.ensureRunning();
        var membership = agent.seat().membership();
        var silentSince = agent.seat().unreachableSince();
        if (json) {
            print(Json.write(facts(membership, silentSince)));
        } else if (membership.isPresent()) {
            SharingNotices.of(membership.get()).forEach(this::print);
            silentSince.map(SharingNotices::unreachable).ifPresent(this::print);
        } else {
            print("You have not joined a room, and share nothing."
                    + " `labctl room join ADDRESS --code CODE` joins one.");
        }
        if (!json) {
            new ProgressStore(options.folder()).notice().ifPresent(it -> print("\nYour trainer says:\n" + it));
        }
    }

    private Map<String, Object> facts(Optional<RoomMembership> membership, Optional<Instant> silentSince) {
        var facts = new LinkedHashMap<String, Object>();
        facts.put("joined", membership.isPresent());
        membership.ifPresent(it -> {
            facts.put("address", it.address());
            facts.put("seat", it.ticket().seat());
            facts.put("name", it.name());
            facts.put("teacherMayReset", it.mayReset());
            facts.put("ends", it.ends().toString());
            facts.put("shares", it.shared(new LessonParticipant(options.workspace()).progress()));
        });
        silentSince.ifPresent(it -> facts.put("silentSince", it.toString()));
        new ProgressStore(options.folder()).notice().ifPresent(it -> facts.put("notice", it));
        return facts;
    }
}
