package io.heliograph.server;

import io.heliograph.alerting.notification.OutageNotice.Kind;
import io.heliograph.api.v1.ServerProblem;
import io.heliograph.base.blocker.Blocker;
import io.heliograph.cluster.Member;
import io.heliograph.server.mode.Mode;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The checks behind the built-in alerts. The log, the heartbeats and the status all report their
 * results. Thread-safe.
 */
final class ServerProblems {
  private static final Logger LOG = LoggerFactory.getLogger(ServerProblems.class);

  private final int shard;
  private final Mode.Running running;
  private final Map<Kind, Supplier<Optional<Blocker>>> checks = new ConcurrentSkipListMap<>();
  private final Set<Kind> logged = ConcurrentHashMap.newKeySet();

  ServerProblems(int shard, Mode.Running running) {
    this.shard = shard;
    this.running = running;
  }

  /**
   * @param check returns the current problem, if any. It must be cheap, and all tenants see its
   *     message
   */
  void add(Kind kind, Supplier<Optional<Blocker>> check) {
    checks.put(kind, check);
  }

  /** The messages of this server's problems, by alert name. */
  Map<String, String> own() {
    Map<String, String> problems = new TreeMap<>();
    checks.forEach((kind, check) -> {
      Optional<String> message = check.get().map(Blocker::message);
      message.ifPresent(text -> problems.put(kind.alertName(), text));
      if (message.isPresent() && logged.add(kind)) {
        LOG.warn("{}: {}", kind.alertName(), message.get());
      } else if (message.isEmpty() && logged.remove(kind)) {
        LOG.info("{}: resolved", kind.alertName());
      }
    });
    return problems;
  }

  /** The problems of the running servers of this server's shard. */
  List<ServerProblem> ofShard() {
    if (running.sharedLog().isEmpty()) {
      return messages("standalone", own()).toList();
    }
    return running.sharedLog().get().membership().members().stream()
        .filter(Member::isRunning)
        .flatMap(member -> messages(member.name(), member.details().problems()))
        .toList();
  }

  private Stream<ServerProblem> messages(String server, Map<String, String> problems) {
    return problems.entrySet().stream()
        .map(problem ->
            ServerProblem.newBuilder()
                .setAlert(problem.getKey())
                .setServer(server)
                .setShard(shard)
                .setMessage(problem.getValue())
                .build());
  }
}
