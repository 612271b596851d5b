# In this folder, `labctl test outages.feature` passes, and `BUG=watch-from-now labctl test outages.feature` fails.
# service.py lists its bugs. It needs python-etcd3.
Feature: A service under the client outages

  Scenario Outline: It goes on when <outage>
    Given a healthy cluster of 3 nodes
    And authentication is enabled
    And the keys under "config/" change during every outage
    And the keys under "flags/" change during every outage
    And I start "python3 service.py" as app
    And the process app prints "leading" within 60 seconds
    And I start "python3 service.py standby" as standby
    And the process standby prints "waiting" within 60 seconds
    And the key "services/app" exists within 20 seconds
    When <outage>
    Then the process app prints "counted" 4 times since the last fault within 30 seconds
    And the process app has not printed "ERROR"
    And the process app catches up within 30 seconds
    And the process app prints every value under "config/" within 30 seconds
    And the process app prints "3 flags" within 20 seconds
    And the key "services/app" exists within 20 seconds
    And no two of the processes app and standby were ever between "leading" and "stepped down"

    Examples:
      | outage                                                  |
      | the leases of the process app expire                    |
      | the watches of the process app break                    |
      | the watches of the process app break twice              |
      | the watches of the process app fall behind a compaction |
      | the member of the process app is isolated               |
      | the connections of the process app go silent            |
      | a write of the process app loses its response           |
      | the token of the process app becomes invalid            |
