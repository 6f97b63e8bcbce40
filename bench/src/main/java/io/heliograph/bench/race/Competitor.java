package io.heliograph.bench.race;

import io.heliograph.bench.data.Signal;
import io.heliograph.bench.process.MeasuredProcess;
import io.heliograph.bench.process.Ports;
import io.heliograph.bench.server.ServerUnderTest;
import io.heliograph.kafkabrokers.ReservedPorts;
import java.io.IOException;
import java.nio.file.Path;

/**
 * A running server in the race. Immutable.
 *
 * @param title the title of its column in the results
 * @param root the URL of its query port
 * @param destination the option that makes otlpload send the signal to it; empty for ClickHouse
 * @param store the directory of the signal's data
 */
record Competitor(
    String title, MeasuredProcess process, String root, String destination, Path store) {

  static final String HELIOGRAPH = "Heliograph";

  static Competitor of(ServerUnderTest server, Signal signal) {
    String destination =
        signal == Signal.METRICS
            ? "-url=" + server.prometheusApi() + "/write"
            : "-grpc=127.0.0.1:" + server.grpcPort();
    return new Competitor(
        HELIOGRAPH, server.process(), server.queryPort(), destination, server.store(signal));
  }

  /** Starts a peer with its default settings. The caller closes the process. */
  static Competitor start(PeerProgram peer, Signal signal, Path directory)
      throws IOException, InterruptedException {
    int port = ReservedPorts.next();
    MeasuredProcess process = peer.start(directory, port);
    try {
      Ports.awaitOk(process, port, "/health");
    } catch (IOException | InterruptedException | RuntimeException e) {
      process.close();
      throw e;
    }
    String root = "http://127.0.0.1:" + port;
    String destination =
        signal == Signal.METRICS
            ? "-url=" + root + "/api/v1/write"
            : "-http-url=" + peer.address(port);
    return new Competitor(peer.title(), process, root, destination, PeerProgram.data(directory));
  }

  HttpQuery request(Signal signal, RaceQuery query, SecondRange range) {
    return switch (title) {
      case HELIOGRAPH -> HttpQuery.ofHeliograph(root, signal, query, range);
      case ClickHouse.CLICKSTACK -> HttpQuery.ofClickHouse(root, query, "clickstack");
      case ClickHouse.TUNED -> HttpQuery.ofClickHouse(root, query, "tuned");
      default -> HttpQuery.ofPeer(root, signal, query, range);
    };
  }

  long cpuNanos() {
    return process.cpuNanos();
  }

  /** Waits until the server has stopped indexing, merging and compiling; ten minutes at most. */
  void awaitIdle() throws InterruptedException {
    process.awaitIdle();
  }
}
