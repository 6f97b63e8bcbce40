package io.heliograph.detection.backtest;

import io.heliograph.detection.DetectorSettings;
import io.heliograph.detection.Step;
import io.heliograph.detection.calendar.BusinessCalendar;
import io.heliograph.detection.detector.Detector;
import io.heliograph.detection.detector.Replay;
import java.util.List;
import java.util.stream.Stream;

/**
 * Runs several detectors over the same steps, with injected faults.
 *
 * <p>Confined to one thread.
 */
public final class Backtest {

  private final long evaluationStartUnixSeconds;
  private final FaultInjector faults;
  private final List<Replay> replays;
  private long lastUnixSeconds;

  private Backtest(long seed, long evaluationStartUnixSeconds, Stream<Replay> replays) {
    this.evaluationStartUnixSeconds = evaluationStartUnixSeconds;
    this.faults = new FaultInjector(seed, evaluationStartUnixSeconds);
    this.replays = replays.toList();
  }

  /**
   * @param seed the random seed for the faults
   * @param evaluationStartUnixSeconds when fault injection and alert counting start; earlier steps
   *     are only used for training
   */
  public Backtest(
      long seed,
      long evaluationStartUnixSeconds,
      BusinessCalendar calendar,
      List<DetectorSettings> settings) {
    this(
        seed,
        evaluationStartUnixSeconds,
        settings.stream().map(one -> new Replay(one, calendar, evaluationStartUnixSeconds)));
  }

  /**
   * Creates a backtest of trained detectors.
   *
   * @param evaluationStartUnixSeconds the time of the first step
   */
  public static Backtest of(long seed, long evaluationStartUnixSeconds, List<Detector> detectors) {
    return new Backtest(
        seed,
        evaluationStartUnixSeconds,
        detectors.stream().map(one -> new Replay(one, evaluationStartUnixSeconds)));
  }

  /** Processes the next step, which must be later than the previous one. */
  public void step(Step step) {
    lastUnixSeconds = step.unixSeconds();
    Step withFaults = faults.apply(step);
    replays.forEach(replay -> replay.step(withFaults));
  }

  /** The results of each detector, in the order of the settings. */
  public List<Quality> qualities() {
    double weeks = (lastUnixSeconds + Step.SECONDS - evaluationStartUnixSeconds) / (7.0 * 86_400);
    return replays.stream().map(replay -> Quality.of(faults.faults(), replay, weeks)).toList();
  }
}
