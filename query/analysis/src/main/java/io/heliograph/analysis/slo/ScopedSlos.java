package io.heliograph.analysis.slo;

import io.heliograph.api.v1.FiredRule;
import io.heliograph.api.v1.Slo;
import io.heliograph.query.team.Teams;
import io.heliograph.storage.ServiceScope;

/** Decides which SLOs a team sees. */
final class ScopedSlos {
  private ScopedSlos() {}

  /**
   * Of the SLOs without a team, only those on requests are known to read a single service. The
   * others would show wrong figures in a scope.
   */
  static boolean isVisible(Slo slo, ServiceScope scope) {
    return scope.isAll()
        || (slo.getTeam().isEmpty()
            ? slo.hasRequests() && scope.contains(slo.getService())
            : scope.teams().contains(slo.getTeam()));
  }

  /** Any rule can have the name and labels of an SLO's alert, but not those of another team. */
  static boolean haveSameTeam(Slo slo, FiredRule alert) {
    String team = slo.getTeam().isEmpty() ? slo.getLabelsOrDefault(Teams.LABEL, "") : slo.getTeam();
    return team.equals(alert.getLabelsOrDefault(Teams.LABEL, ""));
  }
}
