package turtlelab.labctl.dns.provider;

import java.util.List;
import org.xbill.DNS.Record;

/**
 * A service that hosts the records of a domain. All methods are idempotent, and throw {@link
 * turtlelab.drivers.exec.LabException} if the service is unreachable or rejects the request.
 */
public interface DnsProvider {
    /** All address and service records. */
    List<Record> records();

    /** Publishes the records that do not exist yet. */
    void add(List<Record> records);

    /** Removes the existing records that are equal in name, type and data. */
    void remove(List<Record> records);
}
