package io.heliograph.bench.load;

import io.heliograph.bench.data.Requests;
import io.heliograph.bench.data.Signal;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/**
 * Sends requests to a target from several threads. Each request is assigned to one sender, which
 * sends sequentially. All metric requests of a resource have the same sender, so each series' data
 * points arrive in order.
 */
public final class LoadGenerator {

  private static final long RETRY_MILLIS = 20;

  private LoadGenerator() {}

  /**
   * Sends each request once, as fast as the target accepts them.
   *
   * @param senders the number of concurrent requests
   * @return the number of acknowledged items
   * @throws IOException if a request failed permanently
   */
  public static long run(Requests requests, OtlpTarget target, int senders)
      throws IOException, InterruptedException {
    List<Callable<Long>> tasks = new ArrayList<>();
    for (int[] assigned : assignments(requests, senders)) {
      int senderIndex = tasks.size();
      tasks.add(() -> send(requests, assigned, target, senderIndex));
    }
    try (ExecutorService threads =
        Executors.newThreadPerTaskExecutor(Thread.ofPlatform().name("sender-", 0).factory())) {
      long items = 0;
      for (Future<Long> sender : threads.invokeAll(tasks)) {
        items += sender.get();
      }
      return items;
    } catch (ExecutionException e) {
      throw new IOException("a load generator thread failed", e.getCause());
    }
  }

  private static long send(Requests requests, int[] assigned, OtlpTarget target, int senderIndex)
      throws IOException, InterruptedException {
    long items = 0;
    for (int request : assigned) {
      byte[] payload = requests.request(request);
      while (target.send(requests.signal(), payload, senderIndex) == OtlpTarget.Outcome.THROTTLED) {
        Thread.sleep(RETRY_MILLIS);
      }
      items += requests.items(request);
    }
    return items;
  }

  private static List<int[]> assignments(Requests requests, int senders) {
    List<List<Integer>> assignments = new ArrayList<>();
    for (int i = 0; i < senders; i++) {
      assignments.add(new ArrayList<>());
    }
    for (int i = 0; i < requests.size(); i++) {
      int senderIndex =
          requests.signal() == Signal.METRICS
              ? Math.floorMod(requests.resource(i), senders)
              : i % senders;
      assignments.get(senderIndex).add(i);
    }
    return assignments.stream()
        .filter(indexes -> !indexes.isEmpty())
        .map(indexes -> indexes.stream().mapToInt(Integer::intValue).toArray())
        .toList();
  }
}
