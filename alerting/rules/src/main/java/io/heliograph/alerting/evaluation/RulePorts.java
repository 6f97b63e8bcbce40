package io.heliograph.alerting.evaluation;

import io.heliograph.alerting.query.SeriesAccess;
import io.heliograph.alerting.rulefile.RuleGroup;
import java.time.InstantSource;

/** The dependencies of an evaluation. */
public record RulePorts(
    SeriesAccess series,
    ResultWriter results,
    DataWatermark watermark,
    AlertListener alerts,
    InstantSource clock) {

  /** The ports for a group, which reads only the data of its team. */
  RulePorts of(RuleGroup group) {
    return group.team().isEmpty()
        ? this
        : new RulePorts(series.ofTeam(group.team()), results, watermark, alerts, clock);
  }
}
