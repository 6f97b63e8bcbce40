package io.heliograph.base.upgrade;

/**
 * Holds back writes that a server of the previous release would misread. It is open on a single
 * server, and in a cluster that has reached {@link ClusterVersion#CURRENT}. It never closes again.
 *
 * <p>The gate of a shard server opens some seconds after that of the front servers. It must
 * therefore serve their calls while its own gate is still closed. Thread-safe.
 */
public interface UpgradeGate {

  /** The gate of a single server. */
  UpgradeGate OPEN =
      new UpgradeGate() {
        @Override
        public boolean isOpen() {
          return true;
        }

        @Override
        public void require(String action) {}
      };

  /** For background work, which waits. Cheap enough to call for each request. */
  boolean isOpen();

  /**
   * For a user's request. Throws the status FAILED_PRECONDITION while the gate is closed.
   *
   * @param action completes "cannot ...", such as "delete items that incidents quote"
   */
  void require(String action);
}
