package turtlelab.labctl.dns.server;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.xbill.DNS.CNAMERecord;
import org.xbill.DNS.DClass;
import org.xbill.DNS.ExtendedFlags;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.OPTRecord;
import org.xbill.DNS.Opcode;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.SRVRecord;
import org.xbill.DNS.Section;
import org.xbill.DNS.Type;

/**
 * An authoritative handler of queries and updates for one zone (RFC 1035, 2136, 2308). Negative
 * responses carry the SOA record, which sets the negative-caching TTL.
 */
public final class DnsRequestHandler {
    /** The UDP payload size that avoids fragmentation on common links. */
    private static final int EDNS_PAYLOAD_BYTES = 1232;

    private static final int MAX_CNAME_CHAIN = 8;

    private final DnsZone zone;

    public DnsRequestHandler(DnsZone zone) {
        this.zone = zone;
    }

    /**
     * Builds the response to a request.
     *
     * @param age use the zone as it was this long ago
     */
    Message response(Message request, Duration age) {
        var response = new Message(request.getHeader().getID());
        var header = response.getHeader();
        header.setFlag(Flags.QR);
        header.setOpcode(request.getHeader().getOpcode());
        if (request.getHeader().getFlag(Flags.RD)) {
            header.setFlag(Flags.RD);
        }
        addEdns(response, request);
        var question = request.getQuestion();
        if (question == null || request.getHeader().getFlag(Flags.QR)) {
            header.setRcode(Rcode.FORMERR);
            return response;
        }
        response.addRecord(question, Section.QUESTION);
        if (response.getRcode() == Rcode.BADVERS) {
            return response;
        }
        switch (request.getHeader().getOpcode()) {
            case Opcode.QUERY -> query(question, response, zone.records(age));
            case Opcode.UPDATE -> header.setRcode(update(request, question));
            default -> header.setRcode(Rcode.NOTIMP);
        }
        return response;
    }

    /**
     * RFC 6891, 6.1: a request with an OPT record gets one in the response. Only version 0 is
     * supported.
     */
    static void addEdns(Message response, Message request) {
        var requested = request.getOPT();
        if (requested != null) {
            int highBitsOfCode = requested.getVersion() == 0 ? 0 : Rcode.BADVERS >> 4;
            int flags = requested.getFlags() & ExtendedFlags.DO;
            response.addRecord(new OPTRecord(EDNS_PAYLOAD_BYTES, highBitsOfCode, 0, flags), Section.ADDITIONAL);
        }
    }

    private void query(Record question, Message response, List<Record> records) {
        if (!question.getName().subdomain(zone.origin())) {
            response.getHeader().setRcode(Rcode.REFUSED);
            return;
        }
        response.getHeader().setFlag(Flags.AA);
        var name = question.getName();
        for (int links = 0; links < MAX_CNAME_CHAIN; links++) {
            var here = at(name, records);
            var found = here.stream()
                    .filter(it -> matchesType(it, question.getType()))
                    .toList();
            found.forEach(record -> response.addRecord(record, Section.ANSWER));
            var alias = here.stream().filter(it -> it.getType() == Type.CNAME).findFirst();
            if (!found.isEmpty() || alias.isEmpty()) {
                finish(response, new Lookup(name, here, found), records);
                return;
            }
            response.addRecord(alias.get(), Section.ANSWER);
            name = ((CNAMERecord) alias.get()).getTarget();
        }
    }

    /** The last name of a CNAME chain, its records, and those that match the query. */
    private record Lookup(Name name, List<Record> here, List<Record> found) {}

    private static void finish(Message response, Lookup lookup, List<Record> records) {
        for (var record : lookup.found()) {
            if (record instanceof SRVRecord service) {
                at(service.getTarget(), records).stream()
                        .filter(it -> it.getType() == Type.A || it.getType() == Type.AAAA)
                        .filter(it -> !response.findRecord(it))
                        .forEach(it -> response.addRecord(it, Section.ADDITIONAL));
            }
        }
        if (lookup.found().isEmpty()) {
            response.addRecord(records.getFirst(), Section.AUTHORITY);
            if (lookup.here().isEmpty() && !hasChildren(lookup.name(), records)) {
                response.getHeader().setRcode(Rcode.NXDOMAIN);
            }
        }
    }

    /** A name with names below it exists, though it has no records of its own. */
    private static boolean hasChildren(Name name, List<Record> records) {
        return records.stream().anyMatch(record -> record.getName().subdomain(name));
    }

    private static List<Record> at(Name name, List<Record> records) {
        return records.stream().filter(record -> record.getName().equals(name)).toList();
    }

    private static boolean matchesType(Record record, int type) {
        return type == Type.ANY || record.getType() == type;
    }

    /** All records, the SOA first and last, for a zone transfer. */
    List<Record> transfer(Duration age) {
        var records = new ArrayList<>(zone.records(age));
        records.add(records.getFirst());
        return records;
    }

    private int update(Message request, Record question) {
        if (!question.getName().equals(zone.origin()) || question.getType() != Type.SOA) {
            return Rcode.NOTAUTH;
        }
        var records = zone.records(Duration.ZERO);
        for (var condition : request.getSection(Section.PREREQ)) {
            var prerequisiteCode = prerequisiteCode(condition, records);
            if (prerequisiteCode != Rcode.NOERROR) {
                return prerequisiteCode;
            }
        }
        var changes = request.getSection(Section.UPDATE);
        if (changes.stream().anyMatch(it -> !it.getName().subdomain(zone.origin()))) {
            return Rcode.NOTZONE;
        }
        for (var change : changes) {
            switch (change.getDClass()) {
                case DClass.ANY -> zone.remove(change, false);
                case DClass.NONE -> zone.remove(change, true);
                default -> zone.add(List.of(change));
            }
        }
        return Rcode.NOERROR;
    }

    /** Checks one prerequisite of an update (RFC 2136, 2.4) and returns the response code. */
    private static int prerequisiteCode(Record condition, List<Record> records) {
        var here = at(condition.getName(), records);
        boolean any = condition.getType() == Type.ANY;
        var found = any
                ? here
                : here.stream()
                        .filter(it -> matchesType(it, condition.getType()))
                        .toList();
        return switch (condition.getDClass()) {
            case DClass.ANY -> !found.isEmpty() ? Rcode.NOERROR : any ? Rcode.NXDOMAIN : Rcode.NXRRSET;
            case DClass.NONE -> found.isEmpty() ? Rcode.NOERROR : any ? Rcode.YXDOMAIN : Rcode.YXRRSET;
            default -> found.contains(condition) ? Rcode.NOERROR : Rcode.NXRRSET;
        };
    }
}
