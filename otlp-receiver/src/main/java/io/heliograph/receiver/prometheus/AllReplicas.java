package io.heliograph.receiver.prometheus;

import io.heliograph.receiver.ha.HaLabels;
import io.heliograph.receiver.ha.PairNotice;
import io.heliograph.receiver.ha.SampleKind;
import io.heliograph.receiver.translation.LabelSet;
import java.util.List;

/**
 * Stores every sample. It checks only the first series of a request for a pair, because that is
 * slower than translating them. Used by one thread at a time.
 */
final class AllReplicas implements ReplicaHandling {

  private static final int CHECKED_SERIES = 16;

  private final PairNotice pairs;
  private final String tenant;
  private final long nowMillis;
  private List<HaLabels> labels = List.of();
  private int checked;
  private String notice = "";

  AllReplicas(PairNotice pairs, String tenant, long nowMillis) {
    this.pairs = pairs;
    this.tenant = tenant;
    this.nowMillis = nowMillis;
  }

  @Override
  public boolean needsLabels() {
    return checked == 0 || (checked < CHECKED_SERIES && !labels.isEmpty() && notice.isEmpty());
  }

  @Override
  public void begin(LabelSet series) {
    if (checked++ == 0) {
      labels = PairNotice.labelsOf(series);
    }
    for (HaLabels each : labels) {
      notice = notice.isEmpty() ? pairs.check(tenant, each, series, nowMillis) : notice;
    }
  }

  @Override
  public boolean keeps(SampleTime time, SampleKind kind) {
    return true;
  }

  @Override
  public String notice() {
    return notice;
  }
}
