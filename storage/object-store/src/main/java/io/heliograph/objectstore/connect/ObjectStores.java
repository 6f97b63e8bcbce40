package io.heliograph.objectstore.connect;

import io.heliograph.objectstore.DirectoryObjectStore;
import io.heliograph.objectstore.ObjectStore;
import io.heliograph.objectstore.ObjectStoreConfig;
import io.heliograph.objectstore.StoreLocation;
import io.heliograph.objectstore.s3.S3Limits;
import io.heliograph.objectstore.s3.S3ObjectStore;
import java.io.IOException;

/** Opens object stores. AWS SDK classes are loaded only for a bucket. */
public final class ObjectStores {

  private ObjectStores() {}

  /** Opens a store without making a request, so it succeeds while a bucket is unavailable. */
  public static ObjectStore open(ObjectStoreConfig config) throws IOException {
    return switch (config.location()) {
      case StoreLocation.Directory directory -> DirectoryObjectStore.open(directory.path());
      case StoreLocation.Bucket _ -> S3ObjectStore.open(config, S3Limits.DEFAULT);
    };
  }
}
