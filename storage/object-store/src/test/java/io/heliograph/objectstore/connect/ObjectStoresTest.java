package io.heliograph.objectstore.connect;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.objectstore.ObjectStore;
import io.heliograph.objectstore.ObjectStoreConfig;
import io.heliograph.objectstore.cache.BlockCache;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

public final class ObjectStoresTest {

  @Test
  void open_ofADirectory_loadsNoClassOfTheSdk(@TempDir Path directory) throws Exception {
    NotingLoader loader = new NotingLoader();

    loader.loadClass(Use.class.getName()).getMethod("run", Path.class).invoke(null, directory);

    assertThat(directory.resolve("objects/k")).exists();
    assertThat(loader.names).contains(ObjectStores.class.getName());
    assertThat(loader.names).noneMatch(name -> name.startsWith("software.amazon."));
  }

  /** Tests a server's use of a directory as object store. */
  public static final class Use {

    private Use() {}

    public static void run(Path directory) throws IOException {
      var config =
          new ObjectStoreConfig(
              directory.resolve("objects").toUri().toString(),
              Optional.empty(),
              Optional.empty(),
              Optional.empty(),
              Optional.empty());
      try (ObjectStore store = ObjectStores.open(config);
          BlockCache _ = BlockCache.open(store, directory.resolve("cache"), 0)) {
        store.create("k", new byte[1]);
      }
    }
  }

  /** Reloads this module's classes, and so receives requests for every class that they need. */
  private static final class NotingLoader extends ClassLoader {

    final Set<String> names = ConcurrentHashMap.newKeySet();

    NotingLoader() {
      super(ObjectStoresTest.class.getClassLoader());
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
      if (!names.add(name) && findLoadedClass(name) != null) {
        return findLoadedClass(name);
      } else if (!name.startsWith("io.heliograph.objectstore.")) {
        return super.loadClass(name, resolve);
      }
      try (InputStream file = getResourceAsStream(name.replace('.', '/') + ".class")) {
        byte[] bytes = file.readAllBytes();
        return defineClass(name, bytes, 0, bytes.length);
      } catch (IOException e) {
        throw new ClassNotFoundException(name, e);
      }
    }
  }
}
