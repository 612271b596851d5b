package turtlelab.labctl.doctor;

import java.util.regex.Pattern;

/** An IPv4 range in CIDR notation, such as {@code ADDRESS/21}. */
record CidrRange(long first, int prefixLength) {

    private static final Pattern CIDR = Pattern.compile("([0-9.]{7,15})/([0-9]{1,2})");
    private static final int BITS = 32;

    /** Whether any range in this line contains the address. */
    static boolean anyContains(String line, String address) {
        return CIDR.matcher(line)
                .results()
                .map(it -> new CidrRange(number(it.group(1)), Integer.parseInt(it.group(2))))
                .anyMatch(range -> range.contains(number(address)));
    }

    private boolean contains(long address) {
        int host = BITS - Math.min(prefixLength, BITS);
        return address >> host == first >> host;
    }

    private static long number(String address) {
        long number = 0;
        for (var part : address.split("\\.", -1)) {
            number = number << 8 | Long.parseLong(part);
        }
        return number;
    }
}
