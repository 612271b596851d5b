# Each step that must get a warning follows a comment with a part of that warning. No other step may get one.
Feature: Steps that prove nothing

  Scenario: One of each, beside the sound form
    Given a healthy lab of 1 turtle
    And the initial keys:
      | key    | value |
      | jobs/1 | taken |
    # warns: add `Then the command succeeds`
    When I run "exit 3"
    And I run "exit 4"
    Then the command fails
    And admin reads no "key"
    # warns: there are no keys under "jobs/"
    And admin reads no "jobs/"
    When I start "etcdctl watch --rev 1 jobs/1" as watcher
    And I start "echo not leading; while sleep 0.1; do test ! -e $SCENARIO_DIR/go || break; done; echo ERROR; touch $SCENARIO_DIR/said; sleep 600" as app
    Then the process app prints "leading" within 20 seconds
    And the process watcher prints "taken" within 60 seconds
    When the process watcher is cut off from the cluster
    # warns: app never used its endpoints
    And the process app is cut off from the cluster
    # warns: prints "leading" since the last fault
    Then the process app prints "leading" within 20 seconds
    # warns: begin it with When
    And the process app is reconnected
    When I run 'labctl fault add delay watcher 1ms; touch "$SCENARIO_DIR/go"; until test -e "$SCENARIO_DIR/said"; do sleep 0.1; done'
    # warns: has not printed "ERROR" since the last fault
    Then the process app does not print "ERROR" for 100 ms
    And the process app prints "ERROR" within 20 seconds
    # warns: has survived the scenario
    When I run:
      """
      cd "$SCENARIO_DIR"
      perl -MPOSIX -e 'setsid; mkdir "up"; sleep 1 while -d $ENV{SCENARIO_DIR} && $n++ < 600' &
      until test -d up; do sleep 0.1; done
      """

  Scenario: Random faults that test nothing
    Given a healthy lab of 1 turtle
    And I start "echo on; sleep 600" as first
    And I start "sleep 600" as second
    Then the process first prints "on" within 20 seconds
    And the process first has not printed "ERROR"
    # warns: second printed nothing at all
    And the process second has not printed "ERROR"
    # warns: tested no handover
    And no two of the processes first and second were ever between "on" and "off"
    When the process first is killed
    And the process second is killed
    And random faults are injected for 1 second
    # warns: put it before the faults
    And I keep checking "true" in the background
