package io.heliograph.analysis.errors.fingerprint;

import java.util.List;

/**
 * A tenant's settings for grouping. They apply on reading, so a change regroups all stored data.
 * Immutable.
 *
 * @param applicationPackages the packages, namespaces or directories of the tenant's own code, such
 *     as {@code com.shop}, {@code Shop\Billing} or {@code example.com/shop}
 */
public record GroupingRules(List<String> applicationPackages) {

  public static final GroupingRules DEFAULT = new GroupingRules(List.of());

  public GroupingRules {
    applicationPackages = List.copyOf(applicationPackages);
  }
}
