package io.heliograph.objectstore.s3;

import io.heliograph.objectstore.Content;
import io.heliograph.objectstore.StoreLocation.Bucket;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.CompletedPart;
import software.amazon.awssdk.services.s3.model.UploadPartRequest;

/**
 * Uploads one large object in sequential parts, and aborts the upload on failure. If the process
 * dies, the parts remain, unlisted, until a bucket lifecycle rule removes them. Confined to the
 * caller's thread.
 */
final class MultipartUpload {

  /** S3's limit. */
  private static final int PARTS_MAX = 10_000;

  private final S3Client client;
  private final S3Requests requests;
  private final String bucket;
  private final String key;
  private final String fullKey;

  MultipartUpload(S3Client client, S3Requests requests, Bucket bucket, String key) {
    this.client = client;
    this.requests = requests;
    this.bucket = bucket.name();
    this.key = key;
    this.fullKey = bucket.prefix() + key;
  }

  void write(Content content, int partBytes) throws IOException {
    long needed = Math.ceilDiv(content.sizeBytes(), PARTS_MAX);
    byte[] buffer = new byte[Math.toIntExact(Math.max(partBytes, needed))];
    String id = begin();
    try {
      List<CompletedPart> parts = new ArrayList<>();
      for (long offset = 0; offset < content.sizeBytes(); offset += buffer.length) {
        parts.add(send(id, parts.size() + 1, Part.read(key, content, offset, buffer)));
      }
      complete(id, parts, buffer.length);
    } catch (IOException | RuntimeException e) {
      abort(id, e);
      throw e;
    }
  }

  private String begin() throws IOException {
    return requests
        .run(
            "write", key, 0, () -> client.createMultipartUpload(r -> r.bucket(bucket).key(fullKey)))
        .uploadId();
  }

  private CompletedPart send(String id, int number, Part part) throws IOException {
    UploadPartRequest request =
        UploadPartRequest.builder()
            .bucket(bucket)
            .key(fullKey)
            .uploadId(id)
            .partNumber(number)
            .contentMD5(part.md5())
            .build();
    String tag =
        requests
            .run("write", key, part.sizeBytes(), () -> client.uploadPart(request, part.body()))
            .eTag();
    return CompletedPart.builder().partNumber(number).eTag(tag).build();
  }

  /** Uses the timeout of a part, because some servers copy the parts at this point. */
  private void complete(String id, List<CompletedPart> parts, int partBytes) throws IOException {
    requests.run(
        "write",
        key,
        partBytes,
        () ->
            client.completeMultipartUpload(r ->
                r.bucket(bucket).key(fullKey).uploadId(id).multipartUpload(u -> u.parts(parts))));
  }

  private void abort(String id, Exception failure) {
    boolean isInterrupted = Thread.interrupted();
    try {
      // After an interrupt the thread must return soon.
      (isInterrupted ? requests.withShortTimeout() : requests)
          .run(
              "abort the write of",
              key,
              0,
              () -> client.abortMultipartUpload(r -> r.bucket(bucket).key(fullKey).uploadId(id)));
    } catch (IOException e) {
      failure.addSuppressed(e);
    } finally {
      if (isInterrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }
}
