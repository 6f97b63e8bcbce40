package io.heliograph.objectstore.s3;

import io.heliograph.objectstore.Keys;
import io.heliograph.objectstore.StoreLocation.Bucket;
import io.heliograph.objectstore.StoredObject;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Request;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Response;
import software.amazon.awssdk.services.s3.model.S3Object;

/**
 * One paginated listing, which either completes or fails. Skips objects under the prefix whose
 * names are not valid keys, such as folders created by a web console. Confined to the caller's
 * thread.
 */
final class ObjectListing {

  /** The approximate XML size of one entry. */
  private static final int ENTRY_BYTES = 512;

  private final S3Client client;
  private final S3Requests requests;
  private final Bucket bucket;
  private final String prefix;

  /** Sorted here, since servers on a file system list by directory. */
  private final SortedMap<String, StoredObject> objects = new TreeMap<>();

  private final Set<String> tokens = new HashSet<>();

  ObjectListing(S3Client client, S3Requests requests, Bucket bucket, String prefix) {
    this.client = client;
    this.requests = requests;
    this.bucket = bucket;
    this.prefix = prefix;
  }

  List<StoredObject> read(int pageKeys, Optional<String> startAfter) throws IOException {
    var request =
        ListObjectsV2Request.builder()
            .bucket(bucket.name())
            .prefix(bucket.prefix() + prefix)
            .maxKeys(pageKeys);
    startAfter.ifPresent(key -> request.startAfter(bucket.prefix() + key));
    while (true) {
      ListObjectsV2Response page =
          requests.run(
              "list",
              prefix,
              (long) pageKeys * ENTRY_BYTES,
              () -> client.listObjectsV2(request.build()));
      for (S3Object entry : page.contents()) {
        add(entry);
      }
      if (!isTruncated(page)) {
        return List.copyOf(objects.values());
      }
      request.startAfter(null).continuationToken(page.nextContinuationToken());
    }
  }

  private boolean isTruncated(ListObjectsV2Response page) throws IOException {
    if (page.isTruncated() == null) {
      throw malformed("IsTruncated is missing");
    } else if (!page.isTruncated()) {
      return false;
    } else if (page.nextContinuationToken() == null || !tokens.add(page.nextContinuationToken())) {
      throw malformed("truncated without a new continuation token");
    }
    return true;
  }

  private void add(S3Object entry) throws IOException {
    if (entry.key() == null || !entry.key().startsWith(bucket.prefix() + prefix)) {
      throw malformed("the key " + entry.key());
    }
    String key = entry.key().substring(bucket.prefix().length());
    if (!Keys.isKey(key)) {
      return;
    } else if (entry.size() == null) {
      throw malformed("no size of " + key);
    }
    objects.put(key, new StoredObject(key, entry.size()));
  }

  private IOException malformed(String found) {
    return new IOException(
        "list of %s/%s: %s (expected: a valid S3 response)".formatted(bucket.url(), prefix, found));
  }
}
