# It needs Debian's packages patroni, postgresql and python3-etcd, and a lab without TLS.
Feature: Patroni with unsound timeouts
  This feature fails: the primary is still retrying when its leader key expires and the replica takes over.

  Scenario: At most one database accepts writes
    Given a healthy cluster of 3 nodes
    And I start '"$FEATURE_DIR"/database run pg1 --ttl 20 --retry-timeout 40' as pg1
    And the process pg1 prints "the leader with the lock" within 2 minutes
    And I start '"$FEATURE_DIR"/database run pg2 --ttl 20 --retry-timeout 40' as pg2
    And the process pg2 prints "a secondary, and following a leader" within 2 minutes
    And the command '"$FEATURE_DIR"/database write pg1' succeeds within 20 seconds
    And I keep checking '"$FEATURE_DIR"/database at-most-one pg1 pg2' in the background
    When the process pg1 is cut off from the cluster
    Then the command '"$FEATURE_DIR"/database write pg2' succeeds within 90 seconds
    And the background check always succeeded
    And the process pg1 prints a line matching "demot(ed|ing) self" since the last fault within 90 seconds
