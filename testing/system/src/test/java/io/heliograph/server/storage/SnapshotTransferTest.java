package io.heliograph.server.storage;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.linecorp.armeria.common.AggregatedHttpResponse;
import com.linecorp.armeria.common.HttpData;
import com.linecorp.armeria.common.HttpMethod;
import com.linecorp.armeria.common.HttpResponse;
import com.linecorp.armeria.common.HttpResponseWriter;
import com.linecorp.armeria.common.HttpStatus;
import com.linecorp.armeria.common.MediaType;
import com.linecorp.armeria.server.DecoratingHttpServiceFunction;
import io.heliograph.base.encoding.Checksum;
import io.heliograph.base.file.DurableFiles;
import io.heliograph.base.file.FileLinks;
import io.heliograph.base.file.StorageException;
import io.heliograph.cluster.snapshot.FetchException;
import io.heliograph.cluster.snapshot.PeerCredentials;
import io.heliograph.cluster.snapshot.SnapshotFetcher;
import io.heliograph.cluster.snapshot.SnapshotList;
import io.heliograph.cluster.snapshot.Snapshots;
import io.heliograph.testkit.Seeds;
import io.heliograph.testkit.fs.DiskFault;
import io.heliograph.testkit.fs.FaultFileSystem;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests snapshot transfer from a query port to a data directory, including failures. */
class SnapshotTransferTest {

  private static final Duration TIMEOUT = Duration.ofSeconds(30);
  private static final SnapshotFetcher.Options OPTIONS = options(TIMEOUT, 3);
  private static final String SECOND_CHUNK = "offset=1000&";

  /** Files that no store reads: what is in stores is another test's matter. */
  private static final Map<String, String> FILES =
      Map.of(
          "cluster/state", "theirs",
          "detection/a.detector", "0123456789abcdefg".repeat(150),
          "logs/a/empty", "",
          "size-drops", "drops",
          "traces/a/other", "spans");

  private static final Map<String, String> BEFORE = Map.of("cluster/own", "ours", "LOCK", "");

  private final Closeables open = new Closeables();
  private final FaultFileSystem disk = emptyServer();
  private final Path root = disk.path("/data");

  /** A network fault applied to a response. */
  enum TransferFault {
    FLIPPED_BYTE("snapshot chunk has the wrong checksum: "),
    SHORT_BODY("the peer sent the wrong number of bytes: 10 (expected: 1000)"),
    CUT_CONNECTION("no response: "),
    STALL("no complete response within");

    private final String expectedError;

    TransferFault(String expectedError) {
      this.expectedError = expectedError;
    }

    HttpResponse applyTo(AggregatedHttpResponse answer) {
      byte[] body = answer.content().array().clone();
      HttpResponseWriter response = HttpResponse.streaming();
      int length = this == SHORT_BODY ? 10 : body.length;
      response.write(answer.headers().toBuilder().contentLength(length).build());
      if (this == FLIPPED_BYTE) {
        body[17] ^= 1;
      }
      response.write(HttpData.wrap(body, 0, this == FLIPPED_BYTE ? length : 10));
      if (this == CUT_CONNECTION) {
        response.close(new IOException("cut"));
      } else if (this != STALL) {
        response.close();
      }
      return response;
    }

    Duration timeout() {
      return this == STALL ? Duration.ofSeconds(1) : TIMEOUT;
    }
  }

  @AfterEach
  void close() {
    open.close();
  }

  @ParameterizedTest
  @EnumSource
  void chunk_that_fails_once_is_retried(TransferFault fault) throws Exception {
    AtomicBoolean isFirst = new AtomicBoolean(true);
    Queue<String> requestMethods = new ConcurrentLinkedQueue<>();
    SnapshotPort peer =
        peer((service, context, request) -> {
          requestMethods.add(request.method().name());
          HttpResponse response = service.serve(context, request);
          return request.path().contains(SECOND_CHUNK) && isFirst.getAndSet(false)
              ? changed(response, fault::applyTo)
              : response;
        });

    fetch(root, options(fault.timeout(), 10), peer.address());

    assertThat(isFirst).isFalse();
    assertThat(files(root)).isEqualTo(complete());
    assertThat(requestMethods).containsOnlyOnce("POST").contains("DELETE");
  }

  @ParameterizedTest
  @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "STALL")
  void chunk_that_always_fails_is_reported_and_leaves_no_files(TransferFault fault)
      throws Exception {
    URI peer = brokenPeer(fault);

    assertThatThrownBy(() -> fetch(root, OPTIONS, peer))
        .isInstanceOf(FetchException.class)
        .hasMessageContaining(
            peer + ": detection/a.detector at offset 1000: " + fault.expectedError);
    assertThat(files(root)).isEqualTo(BEFORE);
  }

  @Test
  void dead_and_broken_peers_are_reported_and_the_next_healthy_one_is_used() throws Exception {
    try (Socket bound = new Socket()) {
      // The port is reserved and has no listener.
      bound.bind(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0));
      URI dead = URI.create("http://127.0.0.1:" + bound.getLocalPort());
      URI broken = brokenPeer(TransferFault.CUT_CONNECTION);
      URI single = peer((service, context, request) -> HttpResponse.of(404)).address();

      assertThatThrownBy(() -> fetch(root, OPTIONS, dead, broken, single))
          .hasMessageContainingAll(
              "from any of 3 peers", dead + ": no response", broken + ": ", single + ": HTTP 404");

      fetch(root, OPTIONS, dead, broken, peer().address());
    }
    assertThat(files(root)).isEqualTo(complete());
  }

  @Test
  void names_outside_a_servers_data_are_rejected() throws Exception {
    AtomicReference<String> name = new AtomicReference<>("");
    URI peer =
        peer((service, context, request) ->
                request.method() == HttpMethod.POST
                    ? HttpResponse.of(
                        HttpStatus.OK, MediaType.OCTET_STREAM, listWith(requireNonNull(name.get())))
                    : HttpResponse.of(HttpStatus.NO_CONTENT))
            .address();

    for (String wrong :
        List.of("../x", "/x", "logs/../../../x", "LOCK", "secrets.key", "traces", "fetched")) {
      name.set(wrong);
      assertThatThrownBy(() -> fetch(root, OPTIONS, peer))
          .hasMessageContaining("name: '" + wrong + "'");
    }
    assertThat(files(root)).isEqualTo(BEFORE);
    assertThat(FileLinks.children(disk.path("/"))).containsExactly(root);
  }

  /** A list with an empty file of any name. */
  private static byte[] listWith(String name) {
    String mark = "~".repeat(name.length());
    SnapshotList list =
        new SnapshotList(
            new UUID(0, 0), Map.of(), List.of("logs"), List.of(new SnapshotList.Entry(mark, 0)));
    byte[] bytes = new String(list.encode(), ISO_8859_1).replace(mark, name).getBytes(ISO_8859_1);
    int end = bytes.length - Integer.BYTES;
    ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN).putInt(end, Checksum.of(bytes, 0, end));
    return bytes;
  }

  @Test
  void server_with_tls_sends_its_token_to_no_plaintext_peer() throws Exception {
    Queue<HttpMethod> requestMethods = new ConcurrentLinkedQueue<>();
    SnapshotPort plain =
        peer((service, context, request) -> {
          requestMethods.add(request.method());
          return service.serve(context, request);
        });
    PeerCredentials own = new PeerCredentials(Optional.empty(), Optional.of("Bearer x"), true);
    List<URI> peers = List.of(plain.address());

    assertThatThrownBy(() -> DataSnapshots.fetch(root, peers, own, OPTIONS, System::nanoTime))
        .hasMessageContaining("expected: https");
    assertThat(requestMethods).isEmpty();
  }

  @Test
  void lack_of_space_is_reported_before_a_file_is_requested() throws Exception {
    Queue<HttpMethod> requestMethods = new ConcurrentLinkedQueue<>();
    SnapshotPort peer =
        peer((service, context, request) -> {
          requestMethods.add(request.method());
          return service.serve(context, request);
        });
    disk.limitCapacity(2_000);

    assertThatThrownBy(() -> fetch(root, OPTIONS, peer.address()))
        .hasMessageContaining("free space in /data: ");
    assertThat(requestMethods).containsExactly(HttpMethod.POST, HttpMethod.DELETE);
  }

  @Test
  void port_serves_nothing_but_the_bytes_of_the_list() throws Exception {
    SnapshotPort peer = peer();
    String snapshot = peer.address() + "/cluster/snapshots/" + peer.snapshots().take().id();

    assertThat(ask("GET", snapshot + "/files/0?offset=3&length=3")).isEqualTo("200 irs");
    for (String wrong :
        List.of("0?offset=3&length=4", "5?offset=0&length=0", "LOCK?offset=0&length=1", "0")) {
      assertThat(ask("GET", snapshot + "/files/" + wrong)).startsWith("400");
    }
    assertThat(ask("DELETE", snapshot)).startsWith("204");
    assertThat(ask("GET", snapshot + "/files/0?offset=0&length=1")).startsWith("404");
  }

  private static String ask(String method, String uri) throws IOException, InterruptedException {
    try (HttpClient client = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
      HttpRequest.Builder request =
          HttpRequest.newBuilder(URI.create(uri))
              .method(method, HttpRequest.BodyPublishers.noBody());
      var answer = client.send(request.build(), BodyHandlers.ofString());
      return answer.statusCode() + " " + answer.body();
    }
  }

  @Test
  void directory_with_data_is_not_fetched_into() throws Exception {
    write(root, Map.of("ingest-log/0/segment", "frames"));

    assertThat(DataSnapshots.isEmpty(root)).isFalse();
    assertThatThrownBy(() -> fetch(root, OPTIONS)).isInstanceOf(IllegalStateException.class);
  }

  /** And again at a random step of the start that follows. */
  @Test
  void crash_at_any_step_leaves_an_empty_server_or_a_complete_one() throws Exception {
    SplittableRandom random = Seeds.random("SnapshotTransferTest");
    URI peer = peer().address();
    List<FaultFileSystem> crashed = new ArrayList<>();
    Runnable crash =
        () -> {
          crashed.add(disk.processKill());
          for (int variant = 0; variant < 8; variant++) {
            crashed.add(disk.powerLoss(random.nextLong()));
          }
        };
    disk.observe(operation -> crash.run());
    fetch(root, OPTIONS, peer);
    disk.observe(operation -> {});

    int complete = 0;
    for (FaultFileSystem first : crashed) {
      Path restarted = recoverWithCrash(first, random).path("/data");
      DataSnapshots.recover(restarted);
      boolean isEmpty = DataSnapshots.isEmpty(restarted);
      assertThat(files(restarted)).isEqualTo(isEmpty ? BEFORE : complete());
      complete += isEmpty ? 0 : 1;
    }
    assertThat(complete).isBetween(100, crashed.size() - 100);
    for (int variant = 0; variant < 20; variant++) {
      assertThat(files(disk.powerLoss(random.nextLong()).path("/data"))).isEqualTo(complete());
    }
  }

  private static FaultFileSystem recoverWithCrash(FaultFileSystem disk, SplittableRandom random) {
    disk.failOperation(disk.operations() + random.nextInt(30), DiskFault.CRASH);
    try {
      DataSnapshots.recover(disk.path("/data"));
    } catch (StorageException e) {
      assertThat(disk.hasCrashed()).isTrue();
    }
    return disk.powerLoss(random.nextLong());
  }

  private static SnapshotFetcher.Options options(Duration chunkTimeout, int attempts) {
    return new SnapshotFetcher.Options(1_000, TIMEOUT, chunkTimeout, attempts, Duration.ZERO);
  }

  private static void fetch(Path root, SnapshotFetcher.Options options, URI... peers)
      throws IOException, InterruptedException {
    DataSnapshots.fetch(root, List.of(peers), PeerCredentials.NONE, options, System::nanoTime);
  }

  private SnapshotPort peer() throws IOException {
    return peer((service, context, request) -> service.serve(context, request));
  }

  private SnapshotPort peer(DecoratingHttpServiceFunction network) throws IOException {
    Path data = FaultFileSystem.create().path("/peer");
    write(data, FILES);
    Snapshots.Source source =
        links -> {
          for (String name : FILES.keySet()) {
            links.link(data.resolve(name));
          }
          return Map.of();
        };
    return open.add(SnapshotPort.open(Snapshots.open(data, source, System::nanoTime), network));
  }

  private URI brokenPeer(TransferFault fault) throws IOException {
    return peer(
            (service, context, request) -> {
              HttpResponse response = service.serve(context, request);
              return request.path().contains(SECOND_CHUNK)
                  ? changed(response, fault::applyTo)
                  : response;
            })
        .address();
  }

  private static HttpResponse changed(
      HttpResponse response, Function<AggregatedHttpResponse, HttpResponse> change) {
    return HttpResponse.of(response.aggregate().thenApply(change));
  }

  private static FaultFileSystem emptyServer() {
    FaultFileSystem disk = FaultFileSystem.create();
    try {
      write(disk.path("/data"), BEFORE);
      DurableFiles.createDirectories(disk.path("/data/traces"));
    } catch (IOException e) {
      throw new AssertionError(e);
    }
    return disk;
  }

  private static Map<String, String> complete() {
    Map<String, String> files = new TreeMap<>(FILES);
    files.put("LOCK", "");
    return files;
  }

  private static void write(Path root, Map<String, String> files) throws IOException {
    for (Map.Entry<String, String> file : files.entrySet()) {
      Path path = root.resolve(file.getKey());
      DurableFiles.createDirectories(requireNonNull(path.getParent()));
      DurableFiles.writeAtomically(path, ByteBuffer.wrap(file.getValue().getBytes(ISO_8859_1)));
    }
  }

  private static Map<String, String> files(Path root) throws IOException {
    Map<String, String> files = new TreeMap<>();
    try (Stream<Path> all = Files.walk(root)) {
      for (Path path : all.filter(Files::isRegularFile).toList()) {
        files.put(root.relativize(path).toString(), Files.readString(path, ISO_8859_1));
      }
    }
    return files;
  }
}
