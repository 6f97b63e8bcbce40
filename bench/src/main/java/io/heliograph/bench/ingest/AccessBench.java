package io.heliograph.bench.ingest;

import io.grpc.ManagedChannel;
import io.heliograph.api.v1.AccessServiceGrpc;
import io.heliograph.api.v1.CreateTokenRequest;
import io.heliograph.api.v1.Grant;
import io.heliograph.api.v1.Right;
import io.heliograph.bench.data.DataSet;
import io.heliograph.bench.data.RequestFile;
import io.heliograph.bench.data.Traffic;
import io.heliograph.bench.load.GrpcTarget;
import io.heliograph.bench.process.ServerCommandLine;
import io.heliograph.bench.result.Figure;
import io.heliograph.bench.result.Section;
import io.heliograph.bench.server.ComparedServer;
import io.heliograph.bench.server.ComparedServer.Count;
import io.heliograph.bench.server.ServerUnderTest;
import io.heliograph.ingestlog.Signal;
import io.heliograph.testkit.tls.TestCa;
import io.heliograph.testkit.tls.TestCertificate;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;

/**
 * Compares a plaintext server without authentication to a server with TLS and a token. The servers
 * receive the same requests in alternating turns. Confined to one thread.
 */
public final class AccessBench {

  private static final int SENDERS = 8;

  private final ServerCommandLine command;
  private final Path work;
  private final Duration phase;

  /**
   * @param work an empty directory for the servers' data
   * @param phase the length of each signal's warm-up, and of its measurement
   */
  public AccessBench(ServerCommandLine command, Path work, Duration phase) {
    this.command = command;
    this.work = work;
    this.phase = phase;
  }

  /** A section for each signal. */
  public List<Section> run(DataSet data, List<Signal> signals)
      throws IOException, InterruptedException {
    try (ComparedServer open =
            new ComparedServer(ServerUnderTest.start(command, work.resolve("open")));
        ComparedServer secured = startSecured()) {
      List<Section> sections = new ArrayList<>();
      for (Signal signal : signals) {
        sections.add(measure(List.of(open, secured), data.open(signal)));
      }
      return sections;
    }
  }

  /** Starts the TLS server. Its query port is plaintext, as it only detects the end of a turn. */
  private ComparedServer startSecured() throws IOException, InterruptedException {
    TestCa ca = TestCa.create("bench");
    Path trusted = ca.write(work, "ca");
    TestCertificate.PemFiles serverPem = ca.server().write(work, "server");
    String adminToken = UUID.randomUUID().toString();
    List<String> settings = new ArrayList<>(ServerUnderTest.LONG_TIMEOUTS);
    settings.addAll(
        List.of(
            "--set=tls.certificate-file=" + serverPem.certificate(),
            "--set=tls.key-file=" + serverPem.key(),
            "--set=tls.plain-ports=query",
            "--set=auth.enabled=true",
            "--set=auth.admin-token-file=" + Files.writeString(work.resolve("token"), adminToken)));
    ServerUnderTest server = ServerUnderTest.start(command, work.resolve("secured"), settings);
    try {
      server.authorize(adminToken);
      return new ComparedServer(
          server,
          GrpcTarget.secured(
              server.grpcPort(), ComparedServer.CONNECTIONS, trusted, ingestToken(server)));
    } catch (IOException | RuntimeException e) {
      server.close();
      throw e;
    }
  }

  private static String ingestToken(ServerUnderTest server) {
    ManagedChannel channel = server.channel();
    try {
      return AccessServiceGrpc.newBlockingStub(channel)
          .createToken(
              CreateTokenRequest.newBuilder()
                  .setName("bench")
                  .setGrant(Grant.newBuilder().addRights(Right.RIGHT_INGEST).addTenants("default"))
                  .build())
          .getSecret();
    } finally {
      channel.shutdownNow();
    }
  }

  private Section measure(List<ComparedServer> servers, RequestFile file)
      throws IOException, InterruptedException {
    String signal = DataSet.nameOf(file.signal());
    System.err.println("access: " + signal + " into both servers");
    List<Traffic> traffic = servers.stream().map(server -> new Traffic(file)).toList();
    int warmUps = ComparedServer.takeTurns(servers, traffic, SENDERS, phase);
    ComparedServer.flush(servers);
    servers.forEach(ComparedServer::beginCount);
    int turns = 0;
    List<List<Count>> counts = new ArrayList<>();
    for (int half = 0; half < 2; half++) {
      turns += ComparedServer.takeTurns(servers, traffic, SENDERS, phase.dividedBy(2));
      ComparedServer.flush(servers);
      counts.add(List.of(servers.getFirst().count(), servers.getLast().count()));
    }
    List<Count> first = counts.getFirst();
    List<Count> all = counts.getLast();
    List<Count> second =
        IntStream.range(0, 2).mapToObj(i -> all.get(i).since(first.get(i))).toList();

    List<Figure> figures = new ArrayList<>();
    row(all, "CPU per item", "µs", Count::itemMicros)
        .forEach(figure -> figures.add(figure.withTarget("ratio <= 1.1")));
    figures.addAll(row(first, "the same, first half", "µs", Count::itemMicros));
    figures.addAll(row(second, "the same, second half", "µs", Count::itemMicros));
    figures.addAll(row(all, "CPU per item, with JIT", "µs", Count::itemMicrosWithCompiling));
    figures.addAll(row(all, "found", "items/s", count -> count.items() * 1e9 / count.busyNanos()));
    String note =
        String.format(
            Locale.ROOT,
            "A turn is %,d items in %,d requests, %,d bytes, from %d senders over %d gRPC connections; each server had %d warm-up turns and %d measured turns.",
            file.items(),
            file.size(),
            file.payloadBytes(),
            SENDERS,
            ComparedServer.CONNECTIONS,
            warmUps,
            turns);
    return new Section(signal, figures, List.of(note));
  }

  private static List<Figure> row(
      List<Count> counts, String measure, String unit, ToDoubleFunction<Count> value) {
    double open = value.applyAsDouble(counts.getFirst());
    double secured = value.applyAsDouble(counts.getLast());
    return List.of(
        Figure.of("plain and open", measure, open, unit),
        Figure.of("TLS and a token", measure, secured, unit),
        Figure.of("ratio", measure, secured / open, unit));
  }
}
