# Replace the shell loop by your application. It finds the cluster in ETCDCTL_ENDPOINTS.
# Run it with `labctl test --strict --fail-on-warning starter.feature`. `labctl test --steps` lists all steps.
Feature: My application under faults

  Background:
    Given a healthy cluster of 3 nodes
    And the initial keys:
      | config/colour | red |
    And the keys under "config/" change during every outage
    And I start "while :; do etcdctl watch --prefix --rev 1 config/; etcdctl get --prefix config/; done" as app
    And the process app watches "config/" within 20 seconds

  Scenario: It sees a change after the leader has crashed
    When the leader is killed
    And admin puts "config/colour" = "green"
    Then the process app prints "green" within 30 seconds

  Scenario Outline: It catches up when <outage>
    When <outage>
    Then the process app catches up within 60 seconds

    Examples:
      | outage                                                  |
      | the watches of the process app break                    |
      | the watches of the process app break twice              |
      | the watches of the process app fall behind a compaction |
      | the member of the process app is isolated               |
      | the connections of the process app go silent            |
      # Add these rows if your application has a lease, writes keys, or logs in.
      # For the last, also add `And authentication is enabled` before it starts.
      # | the leases of the process app expire          |
      # | a write of the process app loses its response |
      # | the token of the process app becomes invalid  |
