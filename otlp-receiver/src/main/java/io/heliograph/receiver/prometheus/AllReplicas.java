package io.heliograph.receiver.prometheus;

import io.heliograph.receiver.ha.PairNotice;
import io.heliograph.receiver.translation.LabelSet;

/** Stores every sample, and checks the first series for a pair. Used by one thread at a time. */
final class AllReplicas implements ReplicaHandling {

  private final PairNotice pairs;
  private final String tenant;
  private final long nowMillis;
  private boolean isChecked;
  private String notice = "";

  AllReplicas(PairNotice pairs, String tenant, long nowMillis) {
    this.pairs = pairs;
    this.tenant = tenant;
    this.nowMillis = nowMillis;
  }

  @Override
  public boolean needsLabels() {
    return !isChecked;
  }

  @Override
  public void begin(LabelSet series) {
    isChecked = true;
    notice = pairs.check(tenant, series, nowMillis).orElse("");
  }

  @Override
  public boolean keeps(SampleTime time) {
    return true;
  }

  @Override
  public String notice() {
    return notice;
  }
}
