package io.heliograph.storage.engine.directory;

import io.heliograph.base.file.FileLinks;
import io.heliograph.storage.engine.lane.Lane;
import io.heliograph.storage.partition.Stubs;
import io.heliograph.storage.remote.RemoteObject;
import io.heliograph.storage.remote.UnitFormat;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Writes and lists partition stubs in a page store that is not open. Stateless. */
public final class PartitionFormat implements UnitFormat {

  public static final UnitFormat INSTANCE = new PartitionFormat();

  private PartitionFormat() {}

  @Override
  public void writeStub(Path path, RemoteObject object, InputStream summary) throws IOException {
    Stubs.write(path, object, summary);
  }

  @Override
  public void stubs(Path storeDirectory, StubVisitor visitor) throws IOException {
    if (!Files.isDirectory(storeDirectory)) {
      return;
    }
    for (Path tenant : FileLinks.children(storeDirectory)) {
      for (Lane lane : Files.isDirectory(tenant) ? Lane.in(tenant) : List.<Lane>of()) {
        for (Path child : FileLinks.children(lane.directory(tenant))) {
          Stubs.objectOf(child).ifPresent(object -> visitor.visit(child, object));
        }
      }
    }
  }
}
