@in-a-browser @only-local @only-turtled @hosted
Feature: A class from one link
  Participants need only a browser. Their labs run on the trainer's machine.

  Scenario: Three participants finish lessons by typing, and one outlasts the server
    Given a trainer hosts a class in another network namespace
    When Ada opens the link, and takes a seat
    Then Tab completes "labctl lesson start first" to "labctl lesson start first-cluster "
    When the participant types "labctl lesson start first-cluster"
    And the participant types the commands of step 1
    And the participant goes on
    And the participant types the commands of step 2
    And the participant answers with what matches "(turtle[0-9]) .* leader "
    And the participant goes on
    And the tab is closed
    And the server is killed, and started again
    And Ada opens the link again
    And the participant types the commands of step 3
    And the participant goes on
    And the participant types the commands of step 4
    Then the participant reads "The lesson is done."
    And the tab is closed

    When Bo opens the link, and takes a seat
    And the participant types "etcdctl lock job reboot"
    Then the participant reads "Refused: the argument 'reboot'"
    When the participant types "labctl lesson start election"
    And the participant types "labctl lesson predict 1"
    Then the trainer projects the tally "1 × yes", and then reveals "0 × no (correct)"
    When Bo opens the link again
    And the participant types the commands of step 1
    And the participant goes on
    And the participant types the commands of step 2
    And the participant goes on
    And the participant types the commands of step 3
    And the participant types "labctl lesson answer turtle3"
    And the participant goes on
    And the participant types the commands of step 4
    And the participant types "labctl lesson answer turtle3"
    And the participant goes on
    And the participant types the commands of step 5
    Then the participant reads "The lesson is done."
    And the tab is closed

    When Cy opens the link, and takes a seat
    And the participant types "labctl lesson start backup"
    And the participant types the commands of step 1
    And the participant goes on
    And the participant types "labctl lesson hint; labctl lesson hint; labctl lesson hint; labctl lesson hint"
    And the participant types the commands in the hints
    And the participant goes on
    And the participant types "etcdctl get orders/ --prefix -w fields"
    And the participant answers with what matches "\"Revision\" : ([0-9]+)"
    Then the participant reads "The lesson is done."
    And the tab is closed
    And the trainer sees 3 seats that are done, and opens the view of the last

  Scenario: A seat fits a laptop, and follows the agenda
    Given a trainer hosts a class in another network namespace
    When Ada opens the link, and takes a seat
    Then the participant reads "Welcome, Ada"
    When the participant presses "Raise hand"
    Then the participant reads "Lower hand"
    When the participant types "labctl lesson start quorum --step 4"
    Then the cluster is readable, and the command box is from 240 to 280 pixels high
    When the participant types "labctl lesson solve"
    And the participant presses "Next lesson"
    Then the participant reads "An election and a split vote"
    And the cluster is readable, and the command box is from 20 to 40 pixels high
