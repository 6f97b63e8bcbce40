package io.heliograph.bench.load;

import io.heliograph.bench.data.RequestFile;
import io.heliograph.bench.data.Signal;
import io.heliograph.bench.data.Traffic;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Sends requests to a target from several threads. Each request is assigned to one sender, which
 * sends sequentially. All metric requests of a resource have the same sender, so each series' data
 * points arrive in order.
 */
public final class LoadGenerator {

  private static final long RETRY_MILLIS = 20;

  private LoadGenerator() {}

  /**
   * Sends the next pass of requests, as fast as the target accepts them.
   *
   * @param senders the number of concurrent requests
   * @return the number of acknowledged items
   * @throws IOException if a request failed permanently
   */
  public static long run(Traffic traffic, OtlpTarget target, int senders)
      throws IOException, InterruptedException {
    RequestFile file = traffic.file();
    IntFunction<byte[]> pass = traffic.next();
    List<Callable<Long>> tasks = new ArrayList<>();
    for (List<Integer> assigned : assignments(file, senders)) {
      int senderIndex = tasks.size();
      tasks.add(() -> send(file, pass, assigned, target, senderIndex));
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

  private static long send(
      RequestFile file,
      IntFunction<byte[]> pass,
      List<Integer> assigned,
      OtlpTarget target,
      int senderIndex)
      throws IOException, InterruptedException {
    long items = 0;
    for (int request : assigned) {
      byte[] payload = pass.apply(request);
      while (target.send(file.signal(), payload, senderIndex) == OtlpTarget.Outcome.THROTTLED) {
        Thread.sleep(RETRY_MILLIS);
      }
      items += file.items(request);
    }
    return items;
  }

  private static Collection<List<Integer>> assignments(RequestFile file, int senders) {
    boolean isByResource = file.signal() == Signal.METRICS;
    return IntStream.range(0, file.size())
        .boxed()
        .collect(
            Collectors.groupingBy(
                i -> Math.floorMod(isByResource ? file.resource(i) : i, senders),
                TreeMap::new,
                Collectors.toList()))
        .values();
  }
}
