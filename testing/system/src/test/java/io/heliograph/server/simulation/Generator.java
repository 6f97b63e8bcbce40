package io.heliograph.server.simulation;

import io.heliograph.ingestlog.Signal;
import io.heliograph.server.simulation.AlertOperations.AlertOnNewErrors;
import io.heliograph.server.simulation.AlertOperations.OpenIncident;
import io.heliograph.server.simulation.Batch.Category;
import io.heliograph.server.simulation.DataOperations.CorrectPoint;
import io.heliograph.server.simulation.DataOperations.Export;
import io.heliograph.server.simulation.DataOperations.Import;
import io.heliograph.server.simulation.DataOperations.Retry;
import io.heliograph.server.simulation.DataOperations.Send;
import io.heliograph.server.simulation.DataOperations.SendToManyPartitions;
import io.heliograph.server.simulation.DataOperations.UseTenant;
import io.heliograph.server.simulation.IncidentOperations.WorkOnIncident;
import io.heliograph.server.simulation.JobOperations.DeleteJob;
import io.heliograph.server.simulation.JobOperations.RunJob;
import io.heliograph.server.simulation.LateOperations.BackfillSlo;
import io.heliograph.server.simulation.LateOperations.PointArrivesLate;
import io.heliograph.server.simulation.RemovalOperations.CreateToken;
import io.heliograph.server.simulation.RemovalOperations.Delete;
import io.heliograph.server.simulation.RemovalOperations.DeleteElsewhere;
import io.heliograph.server.simulation.RemovalOperations.RevokeToken;
import io.heliograph.server.simulation.RetentionOperations.DeleteRule;
import io.heliograph.server.simulation.RetentionOperations.KeepTrace;
import io.heliograph.server.simulation.RetentionOperations.LimitSize;
import io.heliograph.server.simulation.RetentionOperations.PassTime;
import io.heliograph.server.simulation.RetentionOperations.ReleaseTrace;
import io.heliograph.server.simulation.RetentionOperations.SaveRule;
import io.heliograph.server.simulation.RetentionOperations.SetRetention;
import io.heliograph.server.simulation.ServerOperations.AddShard;
import io.heliograph.server.simulation.ServerOperations.BucketFails;
import io.heliograph.server.simulation.ServerOperations.BucketRecovers;
import io.heliograph.server.simulation.ServerOperations.Disaster;
import io.heliograph.server.simulation.ServerOperations.Kill;
import io.heliograph.server.simulation.ServerOperations.RemoveShard;
import io.heliograph.server.simulation.ServerOperations.Restart;
import io.heliograph.server.simulation.ServerOperations.RestoreToEarlierTime;
import io.heliograph.server.simulation.ServerOperations.SetLanes;
import io.heliograph.server.simulation.ServerOperations.StartCopy;
import io.heliograph.server.simulation.ServerOperations.StartReplica;
import io.heliograph.server.simulation.ServerOperations.StopReplica;
import io.heliograph.server.simulation.TeamOperations.AddMember;
import io.heliograph.server.simulation.TeamOperations.RemoveMember;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Supplier;

/**
 * Derives operations from a seed. Each seed uses a random half of the features (swarm testing), so
 * that these meet often enough to interact. Confined to one thread.
 */
final class Generator {

  private static final int STEPS = 30;

  private final SplittableRandom random;

  /** Each occurs as often as its weight. */
  private final List<Supplier<Operation>> choices = new ArrayList<>();

  private int batches;
  private int tokens;
  private int jobs;

  private Generator(long seed) {
    random = new SplittableRandom(seed);
  }

  static List<Operation> operations(long seed) {
    Generator generator = new Generator(seed);
    generator.chooseFeatures();
    List<Operation> operations = new ArrayList<>(List.of(generator.setLanes(), generator.send()));
    while (operations.size() < STEPS) {
      operations.add(
          generator.choices.get(generator.random.nextInt(generator.choices.size())).get());
    }
    // This waits for real timeouts, so only some seeds have it, and only once.
    if (generator.percent(10)) {
      operations.add(
          generator.random.nextInt(2, STEPS),
          new ReceiversFail(generator.random.nextInt(4), generator.percent(50)));
    }
    // These wait for evaluations in real time.
    if (generator.percent(15)) {
      operations.add(
          generator.random.nextInt(2, STEPS),
          generator.oneOf(new PointArrivesLate(), new BackfillSlo()));
    }
    return operations;
  }

  private void chooseFeatures() {
    add(7, this::send);
    add(6, () -> new PassTime(oneOf("1m", "7h", "2d", "2d", "4d", "10d", "10d", "35d")));
    if (percent(40)) {
      add(3, () -> new Retry(batch()));
      add(5, () -> new CorrectPoint(batch(), oneOf(10, 99)));
    }
    if (percent(65)) {
      add(
          7,
          () -> new SaveRule(signalOfRule(), category(), oneOf("1d", "1d", "20d", "30d", "90d")));
      add(1, () -> new DeleteRule(signalOfRule(), category()));
    }
    if (percent(30)) {
      add(3, () -> new KeepTrace(batch(), oneOf("20d", "90d")));
      add(1, () -> new ReleaseTrace(batch()));
    }
    if (percent(50)) {
      add(3, () -> new SetRetention(oneOf("3d", "7d", "30d", "90d")));
    }
    if (percent(20)) {
      add(1, () -> new LimitSize(signal(), oneOf("8KiB", "32KiB")));
    }
    if (percent(50)) {
      add(3, () -> new Delete(batch()));
      add(1, () -> new OpenIncident(batch()));
      add(1, AlertOnNewErrors::new);
    }
    if (percent(30)) {
      add(2, () -> new CreateToken(++tokens));
      add(3, () -> new RevokeToken(tokens));
    }
    if (percent(50)) {
      add(1, () -> new Restart(oneOf("10s", "2d")));
      add(2, Kill::new);
    }
    if (percent(40)) {
      add(2, BucketFails::new);
      add(2, BucketRecovers::new);
    }
    if (percent(50)) {
      add(4, () -> percent(80) ? new Disaster() : new RestoreToEarlierTime());
    }
    if (percent(20)) {
      add(1, () -> new StartCopy(percent(30)));
    }
    if (percent(40)) {
      add(4, () -> new Export(batch(), signal()));
      add(3, Import::new);
    }
    if (percent(40)) {
      add(2, () -> percent(60) ? new AddShard() : new RemoveShard(oneOf(1, 2)));
    }
    if (percent(40)) {
      add(4, () -> percent(60) ? new StartReplica() : new StopReplica());
    }
    int tenants = oneOf(1, 1, 1, 2, 3, World.TENANTS.size());
    if (tenants > 1) {
      add(2 + tenants / 2, () -> new UseTenant(random.nextInt(tenants)));
      add(1, () -> new DeleteElsewhere(batch()));
    }
    if (percent(30)) {
      add(2, () -> new AddMember(++tokens));
      add(3, () -> new RemoveMember(tokens, percent(50)));
    }
    if (percent(15)) {
      add(2, () -> percent(50) ? new PairFailsOver("a", "b") : new PairFailsOver("b", "a"));
    }
    if (percent(20)) {
      add(1, this::setLanes);
    }
    if (percent(50)) {
      add(2, () -> new StoreLags(oneOf(Signal.TRACES, Signal.LOGS), percent(50)));
    }
    if (percent(40)) {
      add(2, this::sendToManyPartitions);
    }
    if (percent(30)) {
      add(3, () -> new RunJob(++jobs));
      add(3, () -> new DeleteJob(jobs - random.nextInt(2)));
    }
    if (percent(40)) {
      add(
          3,
          () ->
              new LoseFile(
                  oneOf(Mishap.values()),
                  oneOf(".*", "(SIGNAL|metrics|documents)(/.*)?"),
                  random.nextInt(10_000),
                  percent(50)));
    }
    if (percent(40)) {
      add(2, () -> new WorkOnIncident(batch(), percent(50)));
    }
  }

  private Operation sendToManyPartitions() {
    int first = batches + 1;
    batches += SendToManyPartitions.BATCHES;
    return new SendToManyPartitions(first, category());
  }

  private void add(int weight, Supplier<Operation> choice) {
    choices.addAll(Collections.nCopies(weight, choice));
  }

  private Operation send() {
    return new Send(++batches, category(), percent(75) ? "0s" : oneOf("3h", "2d"));
  }

  private Operation setLanes() {
    return new SetLanes(oneOf(1, 1, 2, 3, 8));
  }

  /** A batch that was sent, mostly the latest. */
  private int batch() {
    return percent(60) ? batches : 1 + random.nextInt(batches);
  }

  private Signal signalOfRule() {
    return oneOf(Signal.TRACES, Signal.LOGS, Signal.METRICS);
  }

  private Signal signal() {
    return oneOf(Signal.values());
  }

  private Category category() {
    return oneOf(Category.values());
  }

  private boolean percent(int chance) {
    return random.nextInt(100) < chance;
  }

  @SafeVarargs
  private <T> T oneOf(T... values) {
    return values[random.nextInt(values.length)];
  }
}
