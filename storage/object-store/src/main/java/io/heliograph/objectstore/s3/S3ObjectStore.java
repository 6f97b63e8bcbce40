package io.heliograph.objectstore.s3;

import io.heliograph.objectstore.Content;
import io.heliograph.objectstore.ExactStream;
import io.heliograph.objectstore.Keys;
import io.heliograph.objectstore.ObjectStore;
import io.heliograph.objectstore.ObjectStoreConfig;
import io.heliograph.objectstore.RequestCounter;
import io.heliograph.objectstore.RequestCounts;
import io.heliograph.objectstore.StoreLocation.Bucket;
import io.heliograph.objectstore.StoredObject;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.NoSuchFileException;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.core.ResponseInputStream;
import software.amazon.awssdk.services.s3.model.GetObjectResponse;
import software.amazon.awssdk.services.s3.model.PutObjectRequest;
import software.amazon.awssdk.services.s3.model.S3Exception;

/** The objects under a prefix in a bucket of S3 or an S3-compatible server. Thread-safe. */
public final class S3ObjectStore implements ObjectStore {

  private static final int PRECONDITION_FAILED = 412;
  private static final int RANGE_NOT_SATISFIABLE = 416;

  /** A missing bucket also returns 404, and must not be mistaken for an empty one. */
  private static final String NO_SUCH_KEY = "NoSuchKey";

  private static final int BUFFER_BYTES = 64 << 10;

  private final Bucket bucket;
  private final S3Limits limits;
  private final S3Clients clients;
  private final S3Requests requests;
  private final RequestCounter counter;

  private S3ObjectStore(
      Bucket bucket,
      S3Limits limits,
      S3Clients clients,
      S3Requests requests,
      RequestCounter counter) {
    this.bucket = bucket;
    this.limits = limits;
    this.clients = clients;
    this.requests = requests;
    this.counter = counter;
  }

  /**
   * Opens the store without making a request. Default credentials are resolved at the first one.
   */
  public static S3ObjectStore open(ObjectStoreConfig config, S3Limits limits) throws IOException {
    return open(
        config, limits, config.endpoint().filter(CloudStorageSigner::isCloudStorage).isPresent());
  }

  /**
   * @param isCloudStorage whether the endpoint is Google Cloud Storage
   */
  static S3ObjectStore open(ObjectStoreConfig config, S3Limits limits, boolean isCloudStorage)
      throws IOException {
    if (!(config.location() instanceof Bucket bucket)) {
      throw new IllegalArgumentException("invalid url: " + config.url() + " (expected: s3://...)");
    }
    RequestCounter counter = new RequestCounter();
    S3Requests requests = new S3Requests(bucket.url(), limits, config.credentials());
    return new S3ObjectStore(
        bucket, limits, S3Clients.open(config, limits, counter, isCloudStorage), requests, counter);
  }

  @Override
  public String url() {
    return bucket.url();
  }

  @Override
  public void put(String key, Content content) throws IOException {
    if (content.sizeBytes() > limits.partBytes()) {
      new MultipartUpload(clients.repeating(), requests, bucket, Keys.checked(key))
          .write(content, limits.partBytes());
      return;
    }
    Part part = Part.read(key, content, 0, new byte[(int) content.sizeBytes()]);
    PutObjectRequest request = putRequest(key, part).build();
    requests.run(
        "write", key, part.sizeBytes(), () -> clients.repeating().putObject(request, part.body()));
  }

  @Override
  public boolean create(String key, byte[] bytes) throws IOException {
    Part part = new Part(bytes, bytes.length);
    PutObjectRequest request = putRequest(key, part).ifNoneMatch("*").build();
    return requests.run(
        "create",
        key,
        bytes.length,
        () -> {
          try {
            clients.once().putObject(request, part.body());
            return true;
          } catch (S3Exception e) {
            // A 409 is inconclusive, because the competing write may still fail.
            if (e.statusCode() == PRECONDITION_FAILED) {
              return false;
            }
            throw e;
          }
        });
  }

  private PutObjectRequest.Builder putRequest(String key, Part part) {
    return PutObjectRequest.builder()
        .bucket(bucket.name())
        .key(withPrefix(key))
        .contentMD5(part.md5());
  }

  @Override
  public Optional<byte[]> get(String key) throws IOException {
    String fullKey = withPrefix(key);
    var result = requests.run("read", key, 0, () -> sendGet(fullKey, null));
    if (result.isEmpty()) {
      return Optional.empty();
    }
    Long length = result.get().response().contentLength();
    try (InputStream body = new ResponseBody(result.get(), requests, key)) {
      byte[] bytes =
          (length == null ? body : new ExactStream(body, key, length, _ -> {})).readAllBytes();
      counter.countReadBytes(bytes.length);
      return Optional.of(bytes);
    }
  }

  @Override
  public InputStream read(String key, long offset, long length) throws IOException {
    Keys.checkRange(offset, length);
    String fullKey = withPrefix(key);
    if (length == 0) {
      if (!requests.run("read", key, 0, () -> exists(fullKey))) {
        throw missing(key);
      }
      return InputStream.nullInputStream();
    }
    String range = "bytes=" + offset + "-" + (offset + length - 1);
    var body =
        requests.run("read", key, 0, () -> sendGet(fullKey, range)).orElseThrow(() -> missing(key));
    String sent = body.response().contentRange();
    if (sent == null ? offset != 0 : !sent.startsWith("bytes " + offset + "-")) {
      body.close();
      throw new IOException(
          "wrong range in the response for " + key + ": " + sent + " (expected: " + range + ")");
    }
    return new BufferedInputStream(
        new ExactStream(
            new ResponseBody(body, requests, key), key, length, counter::countReadBytes),
        (int) Math.min(length, BUFFER_BYTES));
  }

  private Optional<ResponseInputStream<GetObjectResponse>> sendGet(
      String fullKey, @Nullable String range) {
    try {
      return Optional.of(
          clients.repeating().getObject(r -> r.bucket(bucket.name()).key(fullKey).range(range)));
    } catch (S3Exception e) {
      if (S3Requests.codeOf(e).equals(NO_SUCH_KEY)) {
        return Optional.empty();
      }
      throw e;
    }
  }

  /**
   * Uses GET, because HEAD's 404 has no body to distinguish a missing key from a missing bucket.
   */
  private boolean exists(String fullKey) throws IOException {
    try (InputStream firstByte = sendGet(fullKey, "bytes=0-0").orElse(null)) {
      return firstByte != null;
    } catch (S3Exception e) {
      if (e.statusCode() == RANGE_NOT_SATISFIABLE) {
        return true;
      }
      throw e;
    }
  }

  @Override
  public List<StoredObject> list(String prefix) throws IOException {
    return new ObjectListing(clients.repeating(), requests, bucket, Keys.checkedPrefix(prefix))
        .read(limits.pageKeys(), Optional.empty());
  }

  @Override
  public List<StoredObject> listAfter(String prefix, String start) throws IOException {
    return new ObjectListing(clients.repeating(), requests, bucket, Keys.checkedPrefix(prefix))
        .read(limits.pageKeys(), Optional.of(start));
  }

  @Override
  public void delete(String key) throws IOException {
    String fullKey = withPrefix(key);
    requests.run(
        "delete",
        key,
        0,
        () -> {
          try {
            clients.repeating().deleteObject(r -> r.bucket(bucket.name()).key(fullKey));
          } catch (S3Exception e) {
            // S3 returns 204 for a missing key; not all servers do.
            if (!S3Requests.codeOf(e).equals(NO_SUCH_KEY)) {
              throw e;
            }
          }
          return true;
        });
  }

  @Override
  public RequestCounts requests() {
    return counter.counts();
  }

  @Override
  public void close() {
    clients.close();
  }

  private String withPrefix(String key) {
    return bucket.prefix() + Keys.checked(key);
  }

  private NoSuchFileException missing(String key) {
    return new NoSuchFileException(url() + "/" + key);
  }
}
