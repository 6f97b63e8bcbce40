package io.heliograph.cli.rollout;

import io.heliograph.cli.rollout.RolloutPlan.Done;
import io.heliograph.cli.rollout.RolloutPlan.Fail;
import io.heliograph.cli.rollout.RolloutPlan.Step;
import io.heliograph.cli.rollout.RolloutPlan.Stop;
import io.heliograph.cli.rollout.RolloutPlan.Wait;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/**
 * The entry point of the chart's rollout Jobs. A chart may run the image of another release, so the
 * class name and the arguments must keep working.
 */
@Command(name = "rollout")
@SuppressWarnings("NullAway.Init") // picocli sets the fields.
public final class RolloutJob implements Callable<Integer> {

  private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

  private static final String REMEDY =
      """
      No further pod was stopped. Inspect the pods with kubectl describe and kubectl logs. Then repeat \
      the upgrade, upgrade to other values, or run helm rollback. To update a pod regardless, delete it.\
      """;

  @Spec private CommandSpec spec;

  @Option(names = "--prepare", description = "only let the StatefulSets change to OnDelete")
  private boolean isPreparation;

  @Option(names = "--port", required = true, description = "the servers' query port")
  private int port;

  @Option(names = "--timeout-seconds", required = true, description = "the longest wait for a pod")
  private int timeoutSeconds;

  @Mixin private final KubernetesOptions kubernetes = new KubernetesOptions();

  @Parameters(arity = "1..*", description = "the StatefulSets, in the order of an upgrade")
  private List<String> statefulSets;

  /** The order of this rollout; empty until it is known whether it is a rollback. */
  private List<String> order = List.of();

  private boolean hasWork;

  private RolloutJob() {}

  public static void main(String[] arguments) {
    System.exit(new CommandLine(new RolloutJob()).execute(arguments));
  }

  @Override
  public Integer call() throws IOException, GeneralSecurityException, InterruptedException {
    KubernetesApi api = kubernetes.open();
    if (isPreparation) {
      prepare(api);
      return 0;
    }
    return rollOut(api, new ShardObserver(api, new HealthProbe(port)));
  }

  /**
   * Kubernetes rejects OnDelete beside the field rollingUpdate, which it has set by default.
   * Server-side apply cannot remove a field that the chart never set.
   */
  private void prepare(KubernetesApi api) throws IOException, InterruptedException {
    for (String name : statefulSets) {
      api.patch(
          "statefulsets", name, "{\"spec\": {\"updateStrategy\": {\"rollingUpdate\": null}}}");
    }
  }

  private int rollOut(KubernetesApi api, ShardObserver observer) throws InterruptedException {
    long progressNanos = System.nanoTime();
    String lastReason = "";
    while (true) {
      switch (takeStep(api, observer)) {
        case Done() -> {
          log("all pods are up to date");
          return 0;
        }
        case Fail(String reason) -> {
          log("the rollout failed: " + reason + "\n" + REMEDY);
          return 1;
        }
        case Stop _ -> progressNanos = System.nanoTime();
        case Wait(String reason) -> {
          if (Duration.ofNanos(System.nanoTime() - progressNanos).toSeconds() >= timeoutSeconds) {
            log(
                "the rollout made no progress for "
                    + timeoutSeconds
                    + " s: "
                    + reason
                    + "\n"
                    + REMEDY);
            return 1;
          }
          if (!reason.equals(lastReason)) {
            log(reason);
          }
          lastReason = reason;
        }
      }
      Thread.sleep(POLL_INTERVAL);
    }
  }

  private Step takeStep(KubernetesApi api, ShardObserver observer) throws InterruptedException {
    try {
      List<List<Pod>> shards = new ArrayList<>();
      for (String name : order(observer)) {
        shards.add(observer.pods(name));
      }
      // An upgrade that only adds pods does not wait for them: they may copy data for an hour.
      hasWork |= shards.stream().flatMap(List::stream).anyMatch(Pod::isOutdated);
      Step step = hasWork ? RolloutPlan.next(shards) : new Done();
      if (step instanceof Stop(List<Pod> pods)) {
        for (Pod pod : pods) {
          log("replacing " + pod.name());
          api.delete(pod);
        }
      }
      return step;
    } catch (IOException e) {
      return new Wait("waiting for Kubernetes: " + e);
    }
  }

  /** A front server must not be newer than the shard servers, so a rollback starts with it. */
  private List<String> order(ShardObserver observer) throws IOException, InterruptedException {
    if (order.isEmpty()) {
      boolean isRollback = false;
      for (String name : statefulSets) {
        isRollback |= observer.isRolledBack(name);
      }
      order = isRollback ? statefulSets.reversed() : statefulSets;
    }
    return order;
  }

  private void log(String message) {
    spec.commandLine().getErr().println(message);
  }
}
