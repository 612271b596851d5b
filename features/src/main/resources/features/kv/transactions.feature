Feature: Transactions
  A transaction applies all of its writes if its comparisons hold, and otherwise none.

  Rule: Of two conflicting transactions, one succeeds

    Scenario: Two clients create and then swap one key
      Given a healthy lab of 3 turtles
      When billing puts "owner" = "billing" if it does not exist
      And shipping puts "owner" = "shipping" if it does not exist
      Then the transaction of billing succeeded
      And the transaction of shipping failed
      When shipping puts "owner" = "shipping" if its value is "billing"
      Then billing reads "owner" = "shipping"

  Rule: A transaction is atomic

    Scenario: A transfer is committed across an election
      Given a healthy lab of 3 turtles
      And bank has put "account/a" = "100"
      And bank has put "transfer" = "pending"
      When the leader is killed
      And bank commits the transaction:
        | if         | account/a | 100 |
        | if missing | account/b |     |
        | put        | account/a | 60  |
        | put        | account/b | 40  |
        | delete     | transfer  |     |
      Then the transaction of bank succeeded
      And bank reads no "transfer"
      When the lab is healed
      Then within 10 seconds everything that bank put is readable at every turtle

    Scenario: One comparison fails
      Given a healthy lab of 3 turtles
      And bank has put "account/a" = "100"
      When bank commits the transaction:
        | if  | account/a | 90 |
        | put | account/b | 40 |
      Then the transaction of bank failed
      And bank reads no "account/b"
