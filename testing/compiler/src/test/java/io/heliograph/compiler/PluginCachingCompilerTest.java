package io.heliograph.compiler;

import static javax.tools.StandardLocation.ANNOTATION_PROCESSOR_PATH;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PluginCachingCompilerTest {

  @TempDir Path plugins;

  @Test
  void compilations_of_one_thread_share_a_loader_that_stays_open() throws IOException {
    Files.writeString(plugins.resolve("plugin.txt"), "");

    ClassLoader first = loaderOf(plugins);

    assertThat(loaderOf(plugins)).isSameAs(first).isNotInstanceOf(Closeable.class);
    assertThat(first.getResource("plugin.txt")).isNotNull();
  }

  @Test
  void other_paths_and_other_threads_have_their_own_loaders(@TempDir Path others) throws Exception {
    ClassLoader first = loaderOf(plugins);

    assertThat(loaderOf(others)).isNotSameAs(first);
    try (ExecutorService thread = Executors.newSingleThreadExecutor()) {
      assertThat(thread.submit(() -> loaderOf(plugins)).get()).isNotSameAs(first);
    }
  }

  private static ClassLoader loaderOf(Path path) throws IOException {
    var compiler = new PluginCachingCompiler(ToolProvider.getSystemJavaCompiler());
    try (StandardJavaFileManager files = compiler.getStandardFileManager(null, null, null)) {
      files.setLocationFromPaths(ANNOTATION_PROCESSOR_PATH, List.of(path));
      return files.getClassLoader(ANNOTATION_PROCESSOR_PATH);
    }
  }
}
