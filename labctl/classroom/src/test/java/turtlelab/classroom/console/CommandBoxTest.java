package turtlelab.classroom.console;

import static org.assertj.core.api.Assertions.assertThat;
import static turtlelab.common.fixture.Eventually.eventually;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import turtlelab.classroom.fixture.FakeWorkspace;
import turtlelab.classroom.journal.ConsoleLog;

/** Tests of which commands of the box run at the same time, and of what a new lesson does to them. */
class CommandBoxTest {
    private static final long LATER = Long.MAX_VALUE;

    private final ConsoleLog log = CommandBox.createLog();
    private final List<String> begun = new CopyOnWriteArrayList<>();
    private final Semaphore permitsToEnd = new Semaphore(0);
    private FakeWorkspace participant;
    private CommandBox box;

    @BeforeEach
    void openBox(@TempDir Path folder) throws IOException {
        participant = new FakeWorkspace(folder);
        CommandGate gate = (parsed, _, _) -> {
            begun.add(String.join(" ", parsed.verb(), String.join(" ", parsed.operands()))
                    .strip());
            permitsToEnd.acquire();
            return 0;
        };
        box = new CommandBox(participant.workspace(), gate, log);
        box.followLesson("quorum", 1);
    }

    @AfterEach
    void closeBox() {
        box.close();
        participant.close();
    }

    private void start(String line) {
        int before = begun.size();
        box.run(line);
        eventually("the command has begun", () -> begun.size() > before);
    }

    private List<String> transcript() throws InterruptedException {
        return log.poll(0).lines().stream()
                .map(it -> (it.kind() + " " + it.text()).strip())
                .toList();
    }

    private void awaitRunning(int count) {
        eventually(count + " commands run", () -> log.poll(0).active().size(), it -> it == count);
    }

    @Test
    void aRunButtonWaitsForTheOneBeforeItButATypedCommandDoesNot() {
        start("labctl lesson run 1");
        box.run("labctl lesson run 2");
        awaitRunning(2);
        start("labctl status");
        assertThat(begun).containsExactly("lesson run 1", "status");

        permitsToEnd.release(2);
        eventually("the second button runs", () -> begun.contains("lesson run 2"));
    }

    @Test
    void aRetryEndsTheCommandsOfTheEarlierLabAndKeepsTheirOutput() throws Exception {
        start("labctl status");
        start("labctl lesson retry");

        box.followLesson("quorum", LATER);

        awaitRunning(1);
        assertThat(transcript())
                .containsExactly("command labctl status", "command labctl lesson retry", "failure Cancelled");
    }

    @Test
    void anotherLessonBeginsWithAnEmptyBox() {
        start("labctl status");

        box.followLesson("locks", LATER);

        eventually("the box is empty", this::transcript, List.of("clear")::equals);
        awaitRunning(0);
    }
}
