package io.heliograph.gateway.zipkin;

import java.nio.file.Path;
import java.time.InstantSource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.io.TempDir;
import zipkin2.storage.ITAutocompleteTags;
import zipkin2.storage.ITDependencies;
import zipkin2.storage.ITDependenciesHeavy;
import zipkin2.storage.ITSearchEnabledFalse;
import zipkin2.storage.ITServiceAndSpanNames;
import zipkin2.storage.ITSpanStore;
import zipkin2.storage.ITSpanStoreHeavy;
import zipkin2.storage.ITStrictTraceIdFalse;
import zipkin2.storage.ITTraces;

/** Zipkin's own storage tests, with spans sent and queried over HTTP. */
@Tag("slow")
class ZipkinStorageTest {

  @TempDir static Path directory;

  private static ZipkinServer server;

  @BeforeAll
  static void open() {
    server = ZipkinServer.open(directory, InstantSource.system());
  }

  @AfterAll
  static void close() {
    server.close();
  }

  @Nested
  class Traces extends ITTraces<HttpStorage> {

    @Override
    protected HttpStorage.Builder newStorageBuilder(TestInfo test) {
      return new HttpStorage.Builder(server);
    }

    @Override
    protected void clear() {
      storage.clear();
    }
  }

  @Nested
  class StrictTraceIdFalse extends ITStrictTraceIdFalse<HttpStorage> {

    @Override
    protected HttpStorage.Builder newStorageBuilder(TestInfo test) {
      return new HttpStorage.Builder(server);
    }

    @Override
    protected void clear() {
      storage.clear();
    }
  }

  @Nested
  class SpanStore extends ITSpanStore<HttpStorage> {

    @Override
    protected HttpStorage.Builder newStorageBuilder(TestInfo test) {
      return new HttpStorage.Builder(server);
    }

    @Override
    protected void clear() {
      storage.clear();
    }
  }

  @Nested
  class SpanStoreHeavy extends ITSpanStoreHeavy<HttpStorage> {

    @Override
    protected HttpStorage.Builder newStorageBuilder(TestInfo test) {
      return new HttpStorage.Builder(server);
    }

    @Override
    protected void clear() {
      storage.clear();
    }
  }

  @Nested
  class ServiceAndSpanNames extends ITServiceAndSpanNames<HttpStorage> {

    @Override
    protected HttpStorage.Builder newStorageBuilder(TestInfo test) {
      return new HttpStorage.Builder(server);
    }

    @Override
    protected void clear() {
      storage.clear();
    }
  }

  @Nested
  class AutocompleteTags extends ITAutocompleteTags<HttpStorage> {

    @Override
    protected HttpStorage.Builder newStorageBuilder(TestInfo test) {
      return new HttpStorage.Builder(server);
    }

    @Override
    protected void clear() {
      storage.clear();
    }
  }

  @Nested
  class SearchEnabledFalse extends ITSearchEnabledFalse<HttpStorage> {

    @Override
    protected HttpStorage.Builder newStorageBuilder(TestInfo test) {
      return new HttpStorage.Builder(server);
    }

    @Override
    protected void clear() {
      storage.clear();
    }
  }

  @Nested
  class Dependencies extends ITDependencies<HttpStorage> {

    @Override
    protected HttpStorage.Builder newStorageBuilder(TestInfo test) {
      return new HttpStorage.Builder(server);
    }

    @Override
    protected void clear() {
      storage.clear();
    }
  }

  @Nested
  class DependenciesHeavy extends ITDependenciesHeavy<HttpStorage> {

    @Override
    protected HttpStorage.Builder newStorageBuilder(TestInfo test) {
      return new HttpStorage.Builder(server);
    }

    @Override
    protected void clear() {
      storage.clear();
    }
  }
}
