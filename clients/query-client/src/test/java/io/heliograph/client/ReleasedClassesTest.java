package io.heliograph.client;

import static org.assertj.core.api.Assertions.assertThatCode;

import io.heliograph.testkit.release.Releases;
import japicmp.cmp.JApiCmpArchive;
import japicmp.cmp.JarArchiveComparator;
import japicmp.cmp.JarArchiveComparatorOptions;
import japicmp.config.Options;
import japicmp.output.incompatible.IncompatibleErrorOutput;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;

/** Programs that were compiled, or can be compiled, with a release's classes of this module. */
class ReleasedClassesTest {

  @Test
  void every_released_class_and_method_signature_is_unchanged() throws IOException {
    byte[] present = present();
    for (Path released : Releases.files("query-client.jar", present)) {
      JApiCmpArchive before =
          new JApiCmpArchive(
              Files.readAllBytes(released), "query-client.jar", Releases.of(released));
      JApiCmpArchive now = new JApiCmpArchive(present, "query-client.jar", "present");
      assertThatCode(() -> compare(before, now))
          .as(Releases.of(released))
          .doesNotThrowAnyException();
    }
  }

  /** Fails with a list of every class and method that is missing or different. */
  private static void compare(JApiCmpArchive before, JApiCmpArchive now) {
    Options options = Options.newDefault();
    options.setErrorOnBinaryIncompatibility(true);
    options.setErrorOnSourceIncompatibility(true);
    JarArchiveComparatorOptions comparison = JarArchiveComparatorOptions.of(options);
    comparison
        .getClassPathEntries()
        .addAll(List.of(System.getProperty("java.class.path").split(File.pathSeparator)));
    JarArchiveComparator comparator = new JarArchiveComparator(comparison);
    new IncompatibleErrorOutput(options, comparator.compare(before, now), comparator).generate();
  }

  /** The classes as a jar that depends on nothing else. */
  private static byte[] present() throws IOException {
    Path classes =
        Path.of(
            HeliographClient.class.getProtectionDomain().getCodeSource().getLocation().getPath());
    ByteArrayOutputStream jar = new ByteArrayOutputStream();
    try (ZipOutputStream zip = new ZipOutputStream(jar);
        Stream<Path> files = Files.walk(classes)) {
      for (Path file : files.filter(path -> path.toString().endsWith(".class")).sorted().toList()) {
        ZipEntry entry = new ZipEntry(classes.relativize(file).toString());
        entry.setTime(0);
        zip.putNextEntry(entry);
        Files.copy(file, zip);
      }
    }
    return jar.toByteArray();
  }
}
