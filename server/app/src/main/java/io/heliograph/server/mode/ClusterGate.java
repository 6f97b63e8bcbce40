package io.heliograph.server.mode;

import io.grpc.Status;
import io.heliograph.base.blocker.Remedy;
import io.heliograph.base.upgrade.UpgradeGate;
import io.heliograph.cluster.Membership;

/** The gate of a cluster member, which follows the cluster version in its log. Thread-safe. */
record ClusterGate(Membership membership) implements UpgradeGate {

  @Override
  public boolean isOpen() {
    return membership.isUpgraded();
  }

  @Override
  public void require(String action) {
    if (!isOpen()) {
      throw Status.FAILED_PRECONDITION
          .withDescription("cannot " + action + " yet: " + Remedy.FINISH_UPGRADE.text())
          .asRuntimeException();
    }
  }
}
