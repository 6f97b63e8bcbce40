package io.heliograph.upgrade.run;

import io.heliograph.base.file.ReadableFile;
import io.heliograph.storage.remote.RemoteObject;
import io.heliograph.storage.remote.RemoteObjects;
import io.heliograph.upgrade.FileConversion;
import java.nio.file.Path;
import java.util.List;

/**
 * Gives the stores the files of evicted units in the current format. It writes nothing, because
 * servers of the previous release may read the same objects. Thread-safe.
 */
public final class ConvertingObjects implements RemoteObjects {

  private final RemoteObjects stored;
  private final List<FileConversion> conversions;

  public ConvertingObjects(RemoteObjects stored) {
    this(stored, Conversions.FILES);
  }

  ConvertingObjects(RemoteObjects stored, List<FileConversion> conversions) {
    this.stored = stored;
    this.conversions = conversions;
  }

  @Override
  public ReadableFile open(RemoteObject object, Path stub) {
    return stored.open(object, stub);
  }

  @Override
  public ReadableFile converted(ReadableFile file) {
    return FileConversion.of(file, conversions).map(each -> each.convert(file)).orElse(file);
  }
}
