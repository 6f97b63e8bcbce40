package io.heliograph.cluster.snapshot;

import com.google.common.collect.Sets;
import io.heliograph.base.file.HumanUnits;
import io.heliograph.base.file.StorageException;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Fills a data directory with a snapshot of the first peer that has a valid one. Confined to the
 * thread that has locked the directory.
 */
public final class SnapshotFetcher {

  private static final Logger LOG = LoggerFactory.getLogger(SnapshotFetcher.class);
  private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(5);

  /** The disk space that a file or directory may take beyond its length. */
  private static final long BLOCK_BYTES = 4096;

  /**
   * The settings of a fetch.
   *
   * @param chunkBytes the bytes per request
   * @param takingTimeout the timeout for a peer to take a snapshot and send its file list
   * @param chunkTimeout the timeout for a whole chunk
   * @param attempts the attempts per chunk before the next peer is tried
   * @param retryInterval the delay after the first attempt; it grows linearly with each attempt
   */
  public record Options(
      int chunkBytes,
      Duration takingTimeout,
      Duration chunkTimeout,
      int attempts,
      Duration retryInterval) {

    /** The retries let a long transfer survive about 45 seconds without a connection. */
    public static final Options DEFAULT =
        new Options(
            SnapshotProtocol.CHUNK_BYTES_MAX,
            Duration.ofMinutes(3),
            Duration.ofSeconds(30),
            10,
            Duration.ofSeconds(1));

    public Options {
      if (chunkBytes < 1 || chunkBytes > SnapshotProtocol.CHUNK_BYTES_MAX || attempts < 1) {
        throw new IllegalArgumentException(
            "invalid chunk size or number of attempts: %d, %d (expected: 1 to %d, at least 1)"
                .formatted(chunkBytes, attempts, SnapshotProtocol.CHUNK_BYTES_MAX));
      }
    }
  }

  /**
   * The content that a snapshot may bring into a data directory.
   *
   * @param directories top-level directories; each replaces the local one, and is created empty if
   *     the peer has none
   * @param files top-level files
   * @param verifier verifies their content
   * @param skipped top-level directories and files that are not downloaded
   */
  public record Content(
      Set<String> directories, Set<String> files, Verifier verifier, Set<String> skipped) {

    public Content(Set<String> directories, Set<String> files, Verifier verifier) {
      this(directories, files, verifier, Set.of());
    }

    public Content {
      directories = Set.copyOf(directories);
      files = Set.copyOf(files);
      skipped = Set.copyOf(skipped);
    }

    /** The same content, of which only the given top-level entries are downloaded. */
    public Content only(Set<String> wanted) {
      return new Content(
          directories, files, verifier, Sets.difference(Sets.union(directories, files), wanted));
    }

    boolean isWanted(String name) {
      return !skipped.contains(name.split("/", 2)[0]);
    }
  }

  /** Reads every byte of a snapshot. */
  public interface Verifier {

    /** Reports each corruption in the directory to {@code corruption}. */
    void verify(Path directory, Consumer<String> corruption) throws IOException;
  }

  private final Path root;
  private final Staging staging;
  private final Content content;
  private final Options options;
  private final LongSupplier nanoTime;

  /**
   * Creates a fetcher.
   *
   * @param root an empty data directory
   */
  public SnapshotFetcher(Path root, Content content, Options options, LongSupplier nanoTime) {
    this.root = root;
    this.staging = new Staging(root);
    this.content = content;
    this.options = options;
    this.nanoTime = nanoTime;
  }

  /**
   * Tries the peers in order until one provides a valid snapshot, and installs it.
   *
   * @param peers their query ports, such as {@code http://host:port}
   * @return the file list of the installed snapshot
   * @throws FetchException if no peer provided one
   * @throws IOException if the installation fails; {@link Staging#recover} cleans up
   */
  public SnapshotList fetch(List<URI> peers, PeerCredentials credentials)
      throws IOException, InterruptedException {
    requirePlainDirectories();
    HttpClient.Builder builder =
        HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .proxy(HttpClient.Builder.NO_PROXY)
            .connectTimeout(CONNECT_TIMEOUT);
    credentials.tls().ifPresent(builder::sslContext);
    HttpClient client = builder.build();
    try {
      SnapshotList list = stageFirst(client, peers, credentials);
      staging.commit();
      LOG.info("snapshot installed: offsets={}", list.offsets());
      return list;
    } finally {
      client.shutdownNow();
    }
  }

  /**
   * Rejects links and mount points: installing would silently move their data to this disk, or
   * fail.
   */
  private void requirePlainDirectories() throws IOException {
    String disk = Files.getFileStore(root).name();
    for (String name : content.directories()) {
      Path target = root.resolve(name);
      if (Files.isSymbolicLink(target)
          || (Files.exists(target) && !Files.getFileStore(target).name().equals(disk))) {
        throw new IOException(
            target + " is a link or a mount point; installing a snapshot needs a plain directory");
      }
    }
  }

  private SnapshotList stageFirst(HttpClient client, List<URI> peers, PeerCredentials credentials)
      throws IOException, InterruptedException {
    List<String> peerErrors = new ArrayList<>();
    for (URI address : peers) {
      Path directory = staging.begin();
      try {
        SnapshotList list =
            download(new Peer(client, address, credentials, options), address, directory);
        verify(directory);
        return list;
      } catch (IOException | StorageException e) {
        if (Thread.interrupted()) {
          // An interrupt closes the file that is being read, which is not the peer's fault.
          throw new InterruptedException("interrupted while fetching a snapshot from " + address);
        }
        // The message of a file system's error may be no more than a path.
        String reason = e instanceof FileSystemException ? e.toString() : e.getMessage();
        LOG.warn("cannot fetch a snapshot, skipping peer {}: {}", address, reason);
        peerErrors.add(address + ": " + reason);
        staging.discard();
      }
    }
    throw new FetchException(peerErrors);
  }

  private SnapshotList download(Peer peer, URI address, Path directory)
      throws IOException, InterruptedException {
    SnapshotList list = peer.take();
    try {
      requireKnownNames(list);
      SnapshotList wanted = list.only(content::isWanted);
      requireSpace(wanted);
      LOG.info(
          "fetching snapshot: peer={} files={} bytes={} offsets={}",
          address,
          wanted.files().size(),
          wanted.lengthBytes(),
          list.offsets());
      new Download(peer, list, options.chunkBytes(), nanoTime).into(directory, content::isWanted);
    } finally {
      peer.release(list.id());
    }
    for (String name : content.directories()) {
      Files.createDirectories(directory.resolve(name));
    }
    return list;
  }

  /** Checks only top-level names, because any other is inside a listed directory. */
  private void requireKnownNames(SnapshotList list) throws IOException {
    List<String> unknown =
        Stream.concat(
                list.directories().stream().filter(name -> !content.directories().contains(name)),
                list.files().stream()
                    .map(SnapshotList.Entry::name)
                    .filter(name -> !content.files().contains(name)))
            .filter(name -> name.indexOf('/') < 0)
            .toList();
    if (!unknown.isEmpty()) {
      throw new IOException(
          "name: '" + unknown.getFirst() + "' is not a known entry of the data directory");
    }
  }

  private void requireSpace(SnapshotList list) throws IOException {
    long needed =
        list.lengthBytes() + BLOCK_BYTES * (list.files().size() + list.directories().size());
    long free = Files.getFileStore(root).getUsableSpace();
    if (free < needed) {
      throw new IOException(
          "not enough free space in "
              + root
              + ": "
              + HumanUnits.size(free)
              + " available, "
              + HumanUnits.size(needed)
              + " needed");
    }
  }

  private void verify(Path directory) throws IOException {
    LOG.info("snapshot fetched, verifying it: {}", directory);
    List<String> corruption = new ArrayList<>();
    content.verifier().verify(directory, corruption::add);
    if (!corruption.isEmpty()) {
      throw new IOException(
          "the peer's data is corrupt in "
              + corruption.size()
              + " places, first: "
              + corruption.getFirst());
    }
  }
}
