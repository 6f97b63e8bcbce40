package io.heliograph.detection.backtest;

import io.heliograph.detection.Incident;
import io.heliograph.detection.Operation;
import io.heliograph.detection.ServiceAlert;
import io.heliograph.detection.ServiceHealth;
import io.heliograph.detection.Step;
import io.heliograph.detection.detector.Replay;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * A detector's backtest results. Faults and alerts are counted as events, not as points in time.
 *
 * @param bySize injected and detected faults, by fault size
 * @param byTraffic injected and detected faults, and false alerts, by the service's traffic
 */
public record Quality(Map<String, Found> bySize, Map<Traffic, ServiceGroup> byTraffic) {

  /** How busy a service is. */
  public enum Traffic {
    BELOW_1("less than 1 call/s"),
    BELOW_10("1 to 10 calls/s"),
    ABOVE("more than 10 calls/s");

    private final String text;

    Traffic(String text) {
      this.text = text;
    }

    static Traffic of(double callsPerSecond) {
      return callsPerSecond < 1 ? BELOW_1 : callsPerSecond < 10 ? BELOW_10 : ABOVE;
    }

    @Override
    public String toString() {
      return text;
    }
  }

  /**
   * Injected faults and the detection delays of those that were found.
   *
   * @param delaysSeconds the delays from each fault's start to the alert, in order
   * @param rootCauses the number of faults whose incident names their service as the origin
   */
  public record Found(int faults, List<Long> delaysSeconds, int rootCauses) {

    public static final Found NONE = new Found(0, List.of(), 0);

    public Found {
      delaysSeconds = delaysSeconds.stream().sorted().toList();
    }

    /** The fraction of faults that were found, from 0 to 1; NaN without faults. */
    public double recall() {
      return (double) delaysSeconds.size() / faults;
    }

    /** The median detection delay in seconds; -1 if none was found. */
    public long medianDelay() {
      return delaysSeconds.isEmpty() ? -1 : delaysSeconds.get((delaysSeconds.size() - 1) / 2);
    }

    private Found and(Found other) {
      List<Long> delays = new ArrayList<>(delaysSeconds);
      delays.addAll(other.delaysSeconds);
      return new Found(faults + other.faults, delays, rootCauses + other.rootCauses);
    }
  }

  /**
   * The results for a group of equally busy services.
   *
   * @param falseAlerts the number of alerts that no injected fault explains, including alerts for
   *     real problems during that time
   * @param serviceWeeks the number of services times the number of weeks evaluated
   */
  public record ServiceGroup(Found found, int falseAlerts, double serviceWeeks) {

    /** False alerts per service per week. */
    public double falseAlertRate() {
      return falseAlerts / serviceWeeks;
    }

    private ServiceGroup and(ServiceGroup other) {
      return new ServiceGroup(
          found.and(other.found),
          falseAlerts + other.falseAlerts,
          serviceWeeks + other.serviceWeeks);
    }
  }

  /** All services together. */
  public ServiceGroup all() {
    return byTraffic.values().stream()
        .reduce(new ServiceGroup(Found.NONE, 0, 0), ServiceGroup::and);
  }

  static Quality of(List<Fault> faults, Replay replay, double weeks) {
    List<ServiceAlert> alerts = replay.alerts();
    List<Incident> incidents = replay.incidents();
    Map<String, Found> bySize = new LinkedHashMap<>();
    Map<Traffic, ServiceGroup> byTraffic = new EnumMap<>(Traffic.class);
    for (Fault.Size size : FaultInjector.SIZES) {
      if (size.role() == Operation.Role.SPANS
          || faults.stream().anyMatch(one -> one.size().equals(size))) {
        bySize.put(size.toString(), Found.NONE);
      }
    }
    for (Fault fault : faults) {
      Found found = found(fault, alerts, incidents);
      bySize.merge(fault.size().toString(), found, Found::and);
      ServiceGroup group = new ServiceGroup(found, 0, 0);
      byTraffic.merge(Traffic.of(fault.callsPerSecond()), group, ServiceGroup::and);
    }
    for (ServiceHealth service : replay.health()) {
      int falseAlertCount =
          (int) alerts.stream().filter(alert -> isFalse(alert, service, faults)).count();
      ServiceGroup group = new ServiceGroup(Found.NONE, falseAlertCount, weeks);
      byTraffic.merge(Traffic.of(service.callsPerSecond()), group, ServiceGroup::and);
    }
    return new Quality(bySize, byTraffic);
  }

  private static Found found(Fault fault, List<ServiceAlert> alerts, List<Incident> incidents) {
    String service = fault.operation().service();
    Predicate<ServiceAlert> detectsFault =
        alert -> alert.service().equals(service) && fault.covers(alert.openedUnixSeconds());
    boolean isRootCause =
        incidents.stream()
            .anyMatch(
                one -> one.root().equals(service) && one.alerts().stream().anyMatch(detectsFault));
    List<Long> delay =
        alerts.stream()
            .filter(detectsFault)
            .map(alert -> alert.openedUnixSeconds() + Step.SECONDS - fault.startUnixSeconds())
            .sorted()
            .limit(1)
            .toList();
    return new Found(1, delay, isRootCause ? 1 : 0);
  }

  private static boolean isFalse(ServiceAlert alert, ServiceHealth service, List<Fault> faults) {
    return alert.service().equals(service.service())
        && faults.stream()
            .noneMatch(fault -> fault.explains(alert.service(), alert.openedUnixSeconds()));
  }
}
