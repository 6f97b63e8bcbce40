package io.heliograph.analysis.slo;

import io.heliograph.api.v1.FiredRule;
import io.heliograph.api.v1.Slo;
import io.heliograph.base.tenant.ServiceId;
import io.heliograph.base.tenant.ServiceScope;
import io.heliograph.base.tenant.TenantScope;
import io.heliograph.query.call.ApiErrors;
import io.heliograph.query.call.CallScope;
import io.heliograph.query.call.CallShards;
import io.heliograph.query.call.HiddenServices;
import io.heliograph.query.team.Teams;
import java.util.Optional;

/** Decides which SLOs a team sees, and which it can own. */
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

  /**
   * Why an SLO would never count a request. A plain name may yet appear in a team's namespace, and
   * {@code shop/api} may be the whole name of a service, which the pattern {@code shop*} matches.
   */
  static Optional<String> problem(Slo slo, ServiceScope scope) {
    return slo.hasRequests()
            && !scope.selectsNamespaces()
            && !scope.contains(new ServiceId("", slo.getService()))
            && HiddenServices.hides(scope, slo.getService())
        ? Optional.of(
            "service: %s is outside the scope of the team %s, so the SLO counts nothing; give it to the team of the service"
                .formatted(slo.getService(), String.join(", ", scope.teams())))
        : Optional.empty();
  }

  /** An administrator gets only a warning, because the same apply may give the team the service. */
  static void checkSaved(Slo slo, Teams teams) {
    TenantScope caller = CallScope.current();
    teams
        .find(caller.tenant(), slo.getTeam())
        .flatMap(_ -> problem(slo, teams.scope(caller.tenant(), slo.getTeam()).services()))
        .ifPresent(problem -> {
          if (!caller.isAll()) {
            throw ApiErrors.invalid("json", problem);
          }
          CallShards.current().warn(problem);
        });
  }

  /** Any rule can have the name and labels of an SLO's alert, but not those of another team. */
  static boolean haveSameTeam(Slo slo, FiredRule alert) {
    String team = slo.getTeam().isEmpty() ? slo.getLabelsOrDefault(Teams.LABEL, "") : slo.getTeam();
    return team.equals(alert.getLabelsOrDefault(Teams.LABEL, ""));
  }
}
