Feature: Authentication and RBAC
  With authentication on, a client can do only what its user's role permits.

  Rule: Permissions hold on every node, also after an election

    Scenario: A user may write one prefix and read another
      Given a healthy lab of 3 turtles
      And admin has put "config/plan" = "gold"
      And a user "app" with the password "secret"
      And the user "app" may read and write keys under "app/"
      And the user "app" may read keys under "config/"
      And authentication is enabled
      Then billing is denied a read of "config/plan"
      When billing logs in as "app" with the password "wrong"
      Then billing is denied a read of "config/plan"
      When billing logs in as "app" with the password "secret"
      And the leader is killed
      And billing puts "app/state" = "ready"
      Then billing reads "config/plan" = "gold"
      And billing is denied a put of "config/plan"
      And billing is denied a read of "other"
