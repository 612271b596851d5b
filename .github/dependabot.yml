# One pull request a week for each ecosystem.
version: 2
updates:
  - package-ecosystem: maven
    directories:
      - /
      - /.ci/third-party/jetcd
      - /labctl/junit/example
    schedule:
      interval: weekly
    groups:
      maven:
        patterns: ["*"]
    ignore:
      # The example's dependency on the extension follows our releases.
      - dependency-name: "org.turtlelab:*"
      # Serenity 4.3 uses the copy of Jackson inside cucumber-core, which Cucumber 7.34 has removed.
      - dependency-name: "io.cucumber:*"
        versions: ["[7.34,)"]
      # Users compile their steps and tests against Serenity and JUnit, and gRPC is built on protobuf 3.
      - dependency-name: "net.serenity-bdd*"
        update-types: ["version-update:semver-major"]
      - dependency-name: "org.junit*"
        update-types: ["version-update:semver-major"]
      - dependency-name: "com.google.protobuf:*"
        update-types: ["version-update:semver-major"]

  - package-ecosystem: github-actions
    directory: /
    schedule:
      interval: weekly
    groups:
      actions:
        patterns: ["*"]

  - package-ecosystem: npm
    directories:
      - /.ci/lib/page-types
      - /.ci/third-party/node
    schedule:
      interval: weekly
    groups:
      npm:
        patterns: ["*"]
