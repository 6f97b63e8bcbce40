package io.heliograph.objectstore.connect;

import io.heliograph.objectstore.DirectoryObjectStore;
import io.heliograph.objectstore.ObjectStore;
import io.heliograph.objectstore.ObjectStoreConfig;
import io.heliograph.objectstore.StoreLocation;
import io.heliograph.objectstore.s3.S3Limits;
import io.heliograph.objectstore.s3.S3ObjectStore;
import java.io.IOException;

/** Opens object stores. Only a bucket loads classes of AWS's SDK. */
public final class ObjectStores {

  private ObjectStores() {}

  /** Makes no request of the store, so it succeeds while a bucket is away. */
  public static ObjectStore open(ObjectStoreConfig config) throws IOException {
    return switch (config.location()) {
      case StoreLocation.Directory directory -> DirectoryObjectStore.open(directory.path());
      case StoreLocation.Bucket _ -> S3ObjectStore.open(config, S3Limits.DEFAULT);
    };
  }
}
