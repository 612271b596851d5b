package turtlelab.drivers.cloud;

/**
 * A volume in a block device mapping.
 *
 * @param size in GiB; empty if the API does not report it
 */
record EbsVolume(String device, String size) {}
