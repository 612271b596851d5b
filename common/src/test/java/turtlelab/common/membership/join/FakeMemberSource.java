package turtlelab.common.membership.join;

import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import turtlelab.common.discovery.RegistryException;

/** An in-memory member source that records writes. */
final class FakeMemberSource implements MemberSource {
    final List<Listed> listed = new ArrayList<>();
    final List<String> notes = new ArrayList<>();
    OptionalInt size = OptionalInt.of(3);
    String sizeFailure = "";
    String writeFailure = "";

    FakeMemberSource with(String peerUrl) {
        listed.add(new Listed(List.of(peerUrl), List.of()));
        return this;
    }

    @Override
    public String description() {
        return "the list";
    }

    @Override
    public List<Listed> list(JoinJournal journal) {
        return List.copyOf(listed);
    }

    @Override
    public OptionalInt size() throws RegistryException {
        if (!sizeFailure.isEmpty()) {
            throw new RegistryException(sizeFailure);
        }
        return size;
    }

    @Override
    public boolean canBootstrap() {
        return true;
    }

    @Override
    public void register(String id, String value) throws RegistryException {
        write("note " + value);
    }

    @Override
    public void unregister(String id) throws RegistryException {
        write("forget " + id);
    }

    private void write(String what) throws RegistryException {
        if (!writeFailure.isEmpty()) {
            throw new RegistryException(writeFailure);
        }
        notes.add(what);
    }
}
