package io.heliograph.base.location;

import com.google.common.collect.ImmutableSortedSet;
import java.util.Set;

/**
 * A location whose pods are worse than the other pods of the same services.
 *
 * @param score the natural logarithm of the likelihood ratio against a healthy location
 * @param services the services whose symptom the location explains: their pods there have become
 *     worse, and their other pods at most half as much
 * @param hosted all services that have had requests there
 */
public record LocationAnomaly(
    Location location, Effect effect, double score, Set<String> services, Set<String> hosted) {
  public LocationAnomaly {
    services = ImmutableSortedSet.copyOf(services);
    hosted = ImmutableSortedSet.copyOf(hosted);
  }
}
