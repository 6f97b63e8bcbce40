package io.heliograph.gateway.prometheus;

import io.heliograph.alerting.evaluation.GroupStatus;
import io.heliograph.promql.series.Labels;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** The running rules, which the query API does not show: the server hands them in. Thread-safe. */
public interface RuleEngine {

  /** The groups of a tenant, ordered by file and name; none if it has no rules. */
  List<GroupStatus> groups(String tenant);

  /** Names the silence that now covers a tenant's alert with these labels. */
  Function<Labels, Optional<String>> silences(String tenant);

  /** The addresses of the Alertmanagers that are told of alerts. */
  List<String> alertmanagers();

  /**
   * Reads all rule files again, and blocks meanwhile.
   *
   * @throws io.heliograph.alerting.rulefile.RuleFileException if a tenant's files are wrong; its
   *     rules stay as they are
   */
  void reload();
}
