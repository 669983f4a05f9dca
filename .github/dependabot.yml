version: 2
updates:
  - package-ecosystem: maven
    directories: [/, /deploy/package/rpm]
    schedule:
      interval: weekly
    groups:
      minor:
        update-types: [minor, patch]
    ignore:
      # The tests need old releases of ZooKeeper, too.
      - dependency-name: "org.apache.zookeeper:*"
  - package-ecosystem: github-actions
    directories: [/, /.github/actions/release-tools]
    schedule:
      interval: monthly
  - package-ecosystem: npm
    directory: /zabra-console
    schedule:
      interval: monthly
