package io.heliograph.detection.backtest;

import io.heliograph.detection.DetectorSettings;
import io.heliograph.detection.Step;
import io.heliograph.detection.detector.Detector;
import io.heliograph.detection.detector.Replay;
import java.util.List;
import java.util.stream.Stream;

/**
 * Detectors with different settings over the same steps, in which faults are made.
 *
 * <p>Confined to one thread.
 */
public final class Backtest {

  private final long judgedUnixSeconds;
  private final FaultMaker faults;
  private final List<Replay> replays;
  private long lastUnixSeconds;

  private Backtest(long seed, long judgedUnixSeconds, Stream<Replay> replays) {
    this.judgedUnixSeconds = judgedUnixSeconds;
    this.faults = new FaultMaker(seed, judgedUnixSeconds);
    this.replays = replays.toList();
  }

  /**
   * @param seed of the faults
   * @param judgedUnixSeconds from when on there are faults and alerts count; the weeks before are
   *     only learned
   */
  public Backtest(long seed, long judgedUnixSeconds, List<DetectorSettings> settings) {
    this(seed, judgedUnixSeconds, settings.stream().map(one -> new Replay(one, judgedUnixSeconds)));
  }

  /**
   * Detectors that have learned already.
   *
   * @param judgedUnixSeconds of the first step, which has calls
   */
  public static Backtest of(long seed, long judgedUnixSeconds, List<Detector> detectors) {
    return new Backtest(
        seed, judgedUnixSeconds, detectors.stream().map(one -> new Replay(one, judgedUnixSeconds)));
  }

  /** Takes the next step, later than the last one. */
  public void step(Step step) {
    lastUnixSeconds = step.unixSeconds();
    Step spoilt = faults.apply(step);
    replays.forEach(replay -> replay.step(spoilt));
  }

  /** How good each detector was, in the order of the settings. */
  public List<Quality> qualities() {
    double weeks = (lastUnixSeconds + Step.SECONDS - judgedUnixSeconds) / (7.0 * 86_400);
    return replays.stream()
        .map(replay -> Quality.of(faults.faults(), replay.alerts(), replay.health(), weeks))
        .toList();
  }
}
