package io.heliograph.bench.race;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.io.Closer;
import io.heliograph.bench.data.DataSet;
import io.heliograph.bench.data.Otlpload;
import io.heliograph.bench.data.Signal;
import io.heliograph.bench.process.MeasuredProcess;
import io.heliograph.bench.process.Ports;
import io.heliograph.kafkabrokers.ReservedPorts;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * ClickHouse as a peer for logs and traces. One process serves two competitors: a table like
 * ClickStack's, and a tuned one with a column for each queried attribute. Immutable.
 *
 * @param python a Python interpreter that has the chdb package
 * @param script the HTTP server around chdb
 */
public record ClickHouse(Path python, Path script) {

  static final String CLICKSTACK = "ClickHouse as in ClickStack";
  static final String TUNED = "ClickHouse tuned";

  /** Starts the server, and registers its process with {@code running}. */
  List<Competitor> start(Path directory, Closer running) throws IOException, InterruptedException {
    int port = ReservedPorts.next();
    Path data = Files.createDirectories(directory).resolve("data");
    MeasuredProcess process =
        MeasuredProcess.start(
            List.of("" + python, "" + script, "" + data, "" + port),
            directory.resolve("server.out"));
    running.register(process::close);
    Ports.awaitOk(process, port, "/health");
    String root = "http://127.0.0.1:" + port;
    return List.of(
        new Competitor(CLICKSTACK, process, root, "", data),
        new Competitor(TUNED, process, root, "", data));
  }

  /** Inserts the data set in {@code requests}, and merges the tables' parts. */
  static void load(Competitor server, Otlpload otlpload, Signal signal, Path requests)
      throws IOException, InterruptedException {
    Path rows = requests.resolve("rows.zst");
    otlpload.run(
        List.of("rows", "-in=" + requests, "-signal=" + DataSet.nameOf(signal), "-out=" + rows));
    String url =
        server.root()
            + "/load?table="
            + DataSet.nameOf(signal)
            + "&file="
            + URLEncoder.encode(rows.toString(), UTF_8);
    // No timeout: this takes minutes.
    URI.create(url).toURL().openStream().close();
  }
}
