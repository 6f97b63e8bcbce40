package io.heliograph.detection.model;

import com.google.common.math.Quantiles;
import java.util.Collection;
import java.util.List;

/**
 * The instances of a service in one step, with which each of them is compared.
 *
 * @param logMillis the median of their mean log durations
 * @param calls the number of calls; 0 if there are too few instances to compare
 */
public record Peers(double logMillis, long calls, long failed) {

  public static final Peers NONE = new Peers(0, 0, 0);

  /** Of two instances that differ, either could be the anomalous one. */
  private static final int INSTANCES_MIN = 3;

  /** Compares the instances among monitors whose step has been counted. */
  public static Peers of(Collection<Monitor> monitors) {
    if (monitors.size() < INSTANCES_MIN) {
      return NONE;
    }
    List<Monitor> active =
        monitors.stream().filter(one -> one instanceof InstanceModel && one.calls > 0).toList();
    if (active.size() < INSTANCES_MIN) {
      return NONE;
    }
    double[] means = active.stream().mapToDouble(one -> one.sumLogMillis / one.calls).toArray();
    return new Peers(
        Quantiles.median().computeInPlace(means),
        active.stream().mapToLong(one -> one.calls).sum(),
        active.stream().mapToLong(one -> one.failed).sum());
  }
}
