package turtlelab.labctl.cli.dns;

import java.util.Comparator;
import java.util.concurrent.Callable;
import org.xbill.DNS.Record;
import org.xbill.DNS.Type;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import turtlelab.common.base.Json;
import turtlelab.labctl.cli.support.SessionMixin;
import turtlelab.labctl.render.ExitCodes;

/** {@code labctl dns records}. */
@Command(
        name = "records",
        header = "Print all address and service records of the domain.",
        description = "Prints one record per line, as in a zone file.",
        footer = {"%nExample:", "  labctl dns records --domain lab.test"})
final class DnsRecordsCommand implements Callable<Integer> {

    @Mixin
    private final SessionMixin run = new SessionMixin();

    @Mixin
    private final DnsOptions options = new DnsOptions();

    @Option(names = "--json", description = "Print JSON.")
    private boolean json;

    @Override
    public Integer call() {
        var records = options.provider(run).records().stream()
                .sorted(Comparator.comparingInt(Record::getType).thenComparing(Record::toString))
                .toList();
        if (json) {
            run.print(Json.write(records.stream().map(RecordJson::of).toList()));
        } else {
            if (records.isEmpty()) {
                run.printErr("%s has no records".formatted(options.domain()));
            }
            records.forEach(it -> run.print(it.toString().replaceAll("\\s+", " ")));
        }
        return ExitCodes.OK;
    }

    /** A record in JSON. */
    private record RecordJson(String name, long ttl, String type, String data) {
        static RecordJson of(Record record) {
            return new RecordJson(
                    record.getName().toString(),
                    record.getTTL(),
                    Type.string(record.getType()),
                    record.rdataToString());
        }
    }
}
