package io.heliograph.base.location;

import java.util.List;

/**
 * The pods of a service that have the same locations. Usually that is one pod.
 *
 * @param now the requests that are examined
 * @param before those of the baseline, which shows the differences that are normal
 */
public record PodGroup(Key key, Outcomes now, Outcomes before) {
  /** Pods are compared only with those of the same service and environment, their peers. */
  public record Key(String service, String environment, List<Location> locations) {}

  /** Creates a group without requests. */
  public PodGroup(Key key) {
    this(key, new Outcomes(), new Outcomes());
  }
}
