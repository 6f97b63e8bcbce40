package io.heliograph.base.upgrade;

/**
 * The version of everything that the servers of a cluster share: frames in Kafka, objects in the
 * object store, and calls between shards. See docs/format/cluster.md.
 *
 * <p>During a rolling upgrade, an old replica would misread a new kind of frame, and its data would
 * then differ from that of the others. So a cluster stays at {@link #PREVIOUS} until all its
 * servers support {@link #CURRENT}. The version then rises, which opens the {@link UpgradeGate} and
 * locks out older servers. It never falls.
 */
public final class ClusterVersion {

  /** Raise it once per release, with the first change to something that servers share. */
  public static final int CURRENT = 2;

  /** The only other version beside which this server runs. */
  public static final int PREVIOUS = CURRENT - 1;

  private ClusterVersion() {}
}
