package io.heliograph.alertingruntime.prometheus;

import io.heliograph.alerting.evaluation.GroupStatus;
import io.heliograph.base.tenant.ServiceScope;
import io.heliograph.promql.series.Labels;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** The state of the running rules. Thread-safe. */
public interface RuleEngine {

  /**
   * The groups of a tenant, ordered by file and name; none if it has no rules.
   *
   * @param scope the caller's scope. A team sees only its own groups
   */
  List<GroupStatus> groups(String tenant, ServiceScope scope);

  /** Returns a lookup from an alert's labels to the tenant's active silence that matches them. */
  Function<Labels, Optional<String>> silences(String tenant);

  /** The URLs of the Alertmanagers that receive alerts. */
  List<String> alertmanagers();

  /**
   * Reloads all rule files. Blocks until done.
   *
   * @throws io.heliograph.alerting.rulefile.RuleFileException if a tenant's files are invalid; that
   *     tenant keeps its current rules
   */
  void reload();
}
