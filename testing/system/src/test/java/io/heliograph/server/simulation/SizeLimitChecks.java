package io.heliograph.server.simulation;

import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Verifies the alerts and the order of size limits. Confined to one thread. */
final class SizeLimitChecks {

  /** Items that are this far apart are in different partitions and blocks, the older one sealed. */
  private static final Duration UNIT_DISTANCE = Duration.ofHours(36);

  private final World world;
  private final Model model;
  private final Set<String> alertedTenants = new HashSet<>();

  SizeLimitChecks(World world) {
    this.world = world;
    this.model = world.model;
  }

  void noteAlerts(Client front) {
    model.retentions.forEach((tenant, retention) -> {
      if (!model.sizeLimited.isEmpty()
          && !retention.isPlain()
          && front
              .in(tenant)
              .call("RetentionService/GetRetentionStatus", "")
              .path("blockers")
              .toString()
              .contains("size limit")) {
        alertedTenants.add(tenant);
      }
    });
  }

  /**
   * @param dropped the items of a signal that its limit has just taken
   * @param returned those that it had left
   */
  void check(Client front, List<Item> dropped, List<Item> returned) {
    for (Item item : dropped) {
      noteAlerts(front);
      Invariant.LOSS_REPORTED.require(
          alertedTenants.contains(item.tenant()) || !isProtected(item),
          "a size limit took %s without an alert, although a rule keeps it",
          item);
      // Each shard has its own limit, and the model does not know an item's shard.
      if (!world.servers.isCluster()) {
        returned.stream()
            .filter(other -> goesBefore(other, item))
            .forEach(other ->
                Invariant.STORED_ONCE.require(
                    !world.read(other).hasOnce(other),
                    "a size limit took %s before %s",
                    item,
                    other));
      }
      item.state = Item.State.REMOVABLE;
    }
  }

  /** Data without rules goes before kept data, and oldest first. */
  private boolean goesBefore(Item first, Item second) {
    Instant distant = first.received.plus(UNIT_DISTANCE);
    return isPlain(first)
        && (isProtected(second)
            ? distant.isBefore(model.backedUp)
            : isPlain(second) && distant.isBefore(second.batch.time()));
  }

  private boolean isPlain(Item item) {
    return model.retention(item.tenant()).isPlain();
  }

  private boolean isProtected(Item item) {
    return model.retention(item.tenant()).isProtected(item, world.now());
  }
}
