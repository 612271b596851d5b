package turtlelab.labctl.lab.diagnosis;

import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import turtlelab.common.client.NodeStatus;
import turtlelab.common.client.RemoteMember;
import turtlelab.drivers.api.NodeProcess;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.labctl.cert.CertProblem;
import turtlelab.labctl.cert.CertSubject;
import turtlelab.labctl.fixture.TestLabs;
import turtlelab.labctl.lab.NodeConf;
import turtlelab.labctl.lab.NodeUrls;
import turtlelab.labctl.lab.SettingEdit;
import turtlelab.labctl.lab.diagnosis.Evidence.Fact;
import turtlelab.labctl.lab.preflight.Diagnostic;
import turtlelab.labctl.lab.status.ExitError;
import turtlelab.labctl.lab.status.LabStatus;
import turtlelab.labctl.lab.status.LoggedError;
import turtlelab.labctl.lab.status.MemberReport;
import turtlelab.labctl.lab.status.NodeHealth;
import turtlelab.labctl.lab.status.NodeLogProbe;
import turtlelab.labctl.lab.status.NodeReport;
import turtlelab.labctl.lab.status.Symptom;

/** The evidence of a healthy lab that turtle1 leads, which a test then changes. */
final class EvidenceBuilder {
    final List<Node> nodes;
    final List<MemberReport> otherMembers = new ArrayList<>();
    final List<Evidence.Certificate> certificates = new ArrayList<>();
    LabConditions conditions = LabConditions.NONE;
    final Set<Fact> facts = EnumSet.of(Fact.HASHES_AGREE);
    Optional<List<String>> interruptedRestore = Optional.empty();
    List<NodeSpec> restoredMachines = List.of();
    List<String> differences = List.of();
    Optional<NodeSpec> divergedReplacement = Optional.empty();
    Optional<Evidence.NextNode> next = Optional.empty();

    /** One node with its member. */
    static final class Node {
        final NodeSpec spec;
        final List<SettingEdit> edits = new ArrayList<>();
        Symptom symptom = Symptom.NONE;
        long revision = 20;
        boolean isLearner;
        boolean hasWal = true;
        String listedName;
        NodeUrls urls;
        NodeUrls listedUrls;
        List<String> closed = List.of();
        Optional<Diagnostic> taken = Optional.empty();
        Optional<ExitError> failure = Optional.empty();
        DatabaseState database = new DatabaseState.Unchecked();
        Optional<DatabaseState> leftBehind = Optional.empty();
        Duration fsyncTime = Duration.ZERO;
        Optional<DatabaseUsage> usage = Optional.empty();
        Optional<String> inaccessible = Optional.empty();
        NodeEvidence.Log log = NodeEvidence.Log.UNREAD;
        boolean arePortsTested = true;
        boolean canReplayWal;
        boolean displacesOldCopy;
        boolean hasServedRead;

        Node(NodeSpec spec) {
            this.spec = spec;
            listedName = spec.name();
            urls = urlsAt(spec.vm());
            listedUrls = urls;
        }

        Node show(Symptom other) {
            symptom = other;
            return this;
        }

        Node exit(String error) {
            failure = Optional.of(new ExitError(ExitError.Kind.of(error), error));
            return show(Symptom.EXITED);
        }

        Node damageWal(long readableRevision) {
            database = new DatabaseState.Readable(readableRevision);
            return exit("walpb: crc mismatch");
        }

        Node loseDatabase(boolean isWalEnough) {
            database = new DatabaseState.Readable(1);
            canReplayWal = isWalEnough;
            return exit("failed to recover v3 backend from snapshot: snap: snapshot file doesn't exist");
        }

        /** Raises the alarm, with these sizes in MB. */
        Node fill(long size, long inUse, long quota) {
            usage = Optional.of(new DatabaseUsage(size << 20, inUse << 20, quota << 20));
            return show(Symptom.FULL);
        }

        /** Lets it run without an answer, and log this error. */
        Node hang(String error) {
            var logged = new LoggedError(ExitError.Kind.of(error), error, 7, true);
            log = new NodeEvidence.Log(
                    new NodeLogProbe.LastRun(Optional.of(logged), false, false), Optional.empty(), true);
            return show(Symptom.NO_RESPONSE);
        }

        Node wipe() {
            hasWal = false;
            database = new DatabaseState.Absent();
            return show(Symptom.STOPPED);
        }

        Node edit(String variable, String value) {
            edits.add(new SettingEdit(variable, Optional.of(value), Optional.empty()));
            return this;
        }

        Node move(boolean updatesMember) {
            urls = urlsAt("10.0.0.99");
            listedUrls = updatesMember ? urls : listedUrls;
            NodeConf.PEER_URLS.forEach(it -> edit(it, urls.peer()));
            NodeConf.CLIENT_URLS.forEach(it -> edit(it, urls.client()));
            return this;
        }

        private static NodeUrls urlsAt(String host) {
            return new NodeUrls("http://" + host + ":2379", "http://" + host + ":2380");
        }

        private NodeReport report(long id) {
            boolean runs = switch (symptom) {
                case UNPROVISIONED, STOPPED, EXITED, DISPLACED, MACHINE_LOST, REMOVED -> false;
                default -> true;
            };
            boolean responds = runs && symptom != Symptom.PAUSED && symptom != Symptom.NO_RESPONSE;
            var status = new NodeStatus(
                    symptom == Symptom.COPY ? id - 1 : id,
                    symptom == Symptom.NO_LEADER ? 0 : 1,
                    2,
                    30,
                    30,
                    revision,
                    isLearner,
                    "3.5.30",
                    false,
                    false,
                    7);
            return new NodeReport(
                    spec,
                    symptom,
                    symptom.text(),
                    Optional.of(new NodeProcess(id, symptom == Symptom.PAUSED, 0))
                            .filter(_ -> runs),
                    Optional.of(status).filter(_ -> responds),
                    hasServedRead);
        }

        private MemberReport member(long id) {
            var member = new RemoteMember(
                    id, listedName, List.of(listedUrls.peer()), List.of(listedUrls.client()), isLearner);
            return new MemberReport(
                    member,
                    Optional.of(spec),
                    symptom.health(),
                    report(id).status().filter(it -> it.memberId() == id),
                    Optional.of(urls.peer()).filter(it -> !it.equals(listedUrls.peer())));
        }

        private NodeEvidence evidence() {
            return new NodeEvidence(
                    spec,
                    edits,
                    failure,
                    new NodeEvidence.Network(spec.name(), urls, closed, arePortsTested, taken),
                    new NodeEvidence.Data(
                            "/wal", hasWal, database, leftBehind, inaccessible, canReplayWal, displacesOldCopy),
                    log,
                    fsyncTime,
                    usage);
        }
    }

    EvidenceBuilder(int size) {
        nodes = TestLabs.nodes(size).stream().map(Node::new).toList();
    }

    Node node(int number) {
        return nodes.get(number - 1);
    }

    EvidenceBuilder restore(int... numbers) {
        restoredMachines = IntStream.of(numbers).mapToObj(it -> node(it).spec).toList();
        return this;
    }

    EvidenceBuilder expire(String certificate) {
        return spoil(certificate, CertProblem.other("expired"));
    }

    EvidenceBuilder spoil(String certificate, CertProblem defect) {
        certificates.add(new Evidence.Certificate(new CertSubject(certificate, "", List.of("host")), defect, 99));
        return this;
    }

    /** Adds a voter that is no node, and that has never started if it has no name. */
    MemberReport addMember(String name) {
        var member = new RemoteMember(0xff, name, List.of("http://10.0.0.50:2380"), List.of(), false);
        otherMembers.add(new MemberReport(
                member,
                Optional.empty(),
                name.isEmpty() ? NodeHealth.UNSTARTED : NodeHealth.UNREACHABLE,
                Optional.empty(),
                Optional.empty()));
        return otherMembers.getLast();
    }

    Evidence build() {
        var reports = new ArrayList<NodeReport>();
        var members = new ArrayList<>(otherMembers);
        for (int id = 1; id <= nodes.size(); id++) {
            reports.add(node(id).report(id));
            if (node(id).symptom != Symptom.REMOVED) {
                members.add(node(id).member(id));
            }
        }
        boolean hasList = reports.stream().anyMatch(it -> it.process().isPresent());
        return new Evidence(
                new LabStatus(reports, Optional.empty(), hasList ? members : List.of()),
                nodes.stream().map(Node::evidence).toList(),
                certificates,
                conditions,
                facts,
                divergedReplacement,
                interruptedRestore,
                restoredMachines,
                differences,
                next);
    }
}
