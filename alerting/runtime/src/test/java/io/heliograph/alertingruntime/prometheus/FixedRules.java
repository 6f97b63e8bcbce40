package io.heliograph.alertingruntime.prometheus;

import io.heliograph.alerting.evaluation.GroupStatus;
import io.heliograph.base.tenant.ServiceScope;
import io.heliograph.promql.series.Labels;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Rules of the default tenant that never change. Alerts of the team y are silenced. */
record FixedRules(List<GroupStatus> groups) implements RuleEngine {

  @Override
  public List<GroupStatus> groups(String tenant, ServiceScope scope) {
    return tenant.equals("default") ? groups : List.of();
  }

  @Override
  public Function<Labels, Optional<String>> silences(String tenant) {
    return labels -> Optional.of("night").filter(_ -> "y".equals(labels.toMap().get("team")));
  }

  @Override
  public List<String> alertmanagers() {
    return List.of("http://alertmanager.example/api/v2/alerts");
  }

  @Override
  public void reload() {}
}
