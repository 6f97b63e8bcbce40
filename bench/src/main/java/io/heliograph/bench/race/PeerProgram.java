package io.heliograph.bench.race;

import io.heliograph.bench.data.Programs;
import io.heliograph.bench.data.Signal;
import io.heliograph.bench.process.MeasuredProcess;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** A third-party server to compare with, if its program is on the PATH. */
enum PeerProgram {
  VICTORIA_TRACES(
      "VictoriaTraces", "victoria-traces", Signal.TRACES, "/insert/opentelemetry/v1/traces"),
  VICTORIA_LOGS("VictoriaLogs", "victoria-logs", Signal.LOGS, "/insert/opentelemetry/v1/logs"),
  VICTORIA_METRICS(
      "VictoriaMetrics", "victoria-metrics", Signal.METRICS, "/opentelemetry/v1/metrics");

  private final String title;
  private final String program;
  private final Signal signal;
  private final String path;

  PeerProgram(String title, String program, Signal signal, String path) {
    this.title = title;
    this.program = program;
    this.signal = signal;
    this.path = path;
  }

  /** Returns the peers that accept a signal. */
  static List<PeerProgram> of(Signal signal) {
    return Stream.of(values()).filter(peer -> peer.signal == signal).toList();
  }

  /** Returns the URL of the OTLP endpoint. */
  URI address(int port) {
    return URI.create("http://127.0.0.1:" + port + path);
  }

  /** Starts the program, with its data in {@link #data} and its output beside that. */
  MeasuredProcess start(Path directory, int port) throws IOException {
    List<String> command =
        List.of(
            program, "-storageDataPath=" + data(directory), "-httpListenAddr=127.0.0.1:" + port);
    return MeasuredProcess.start(command, Files.createDirectories(directory).resolve("server.out"));
  }

  /** The data directory of a peer that was started in {@code directory}. */
  static Path data(Path directory) {
    return directory.resolve("data");
  }

  boolean isInstalled() {
    return Programs.isOnPath(program);
  }

  void requireInstalled() throws IOException {
    if (!isInstalled()) {
      throw new IOException("cannot compare: `" + program + "` is not on the PATH");
    }
  }

  String program() {
    return program;
  }

  String title() {
    return title;
  }
}
