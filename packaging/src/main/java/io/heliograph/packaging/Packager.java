package io.heliograph.packaging;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.File;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.cyclonedx.model.Component;

/**
 * The program that the launcher calls, with a step and its arguments:
 *
 * <pre>
 * program VERSION PROGRAM JAR_LIST UI_SOURCES
 * image   VERSION PROGRAM SYSTEM SYSTEM_PACKAGES BASE TAR
 * client  VERSION REPOSITORY MODULE...
 * </pre>
 */
public final class Packager {

  private Packager() {}

  /** Runs a step. On a file or registry error, prints one line and exits with status 1. */
  public static void main(String[] arguments) throws InterruptedException {
    String version = arguments[1];
    List<String> rest = Arrays.asList(arguments).subList(2, arguments.length);
    Path target = Path.of(rest.getFirst());
    try {
      switch (arguments[0]) {
        case "program" -> program(version, target, Path.of(rest.get(1)), Path.of(rest.get(2)));
        case "image" -> {
          Image image = new Image(version, target, Path.of(rest.get(1)), rest.get(3));
          image.write(SystemPackages.read(Path.of(rest.get(2))), Path.of(rest.get(4)));
        }
        case "client" -> client(version, target, rest.subList(1, rest.size()));
        default -> throw new IllegalArgumentException("unknown packaging step: " + arguments[0]);
      }
    } catch (IOException e) {
      System.err.println("heliograph: " + (e instanceof FileSystemException ? e : e.getMessage()));
      System.exit(1);
    }
  }

  /**
   * Completes the program directory with its SBOM, the UI licences and the runtime's trust store.
   */
  static void program(String version, Path program, Path jarList, Path uiSources)
      throws IOException {
    Path runtime = program.resolve("runtime");
    Path jdk = Path.of(System.getProperty("java.home"));
    UiLibraries ui = UiLibraries.read(uiSources);
    BillOfMaterials sbom = BillOfMaterials.of(Component.Type.APPLICATION, "heliograph", version);
    sbom.add(JavaRuntime.component(jdk));
    for (String jar : Files.readAllLines(jarList)) {
      sbom.add(JavaLibraries.component(Path.of(jar), version));
    }
    ui.components().forEach(sbom::add);
    sbom.write(program.resolve(BillOfMaterials.FILE));
    Files.writeString(program.resolve("ui-licenses.txt"), ui.licenseTexts());
    JavaRuntime.dropLocalAuthorities(jdk, JavaRuntime.PUBLIC_AUTHORITIES, runtime);
  }

  /** Completes a Maven repository with an SBOM per module and checksums for all files. */
  static void client(String version, Path repository, List<String> modules) throws IOException {
    for (String module : modules) {
      Path sources = Path.of(module);
      String name = "heliograph-" + sources.getFileName();
      BillOfMaterials sbom = BillOfMaterials.of(Component.Type.LIBRARY, name, version);
      String classPath = Files.readString(sources.resolve("target/classpath.txt")).strip();
      for (String jar : classPath.split(File.pathSeparator)) {
        sbom.add(JavaLibraries.component(Path.of(jar), version));
      }
      String file = "%1$s/%2$s/%1$s-%2$s-cyclonedx.json".formatted(name, version);
      sbom.write(repository.resolve("io/heliograph").resolve(file));
    }
    try (Stream<Path> files = Files.walk(repository)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        Files.write(Path.of(file + ".sha1"), Digests.hex("SHA-1", file).getBytes(UTF_8));
        Files.write(Path.of(file + ".sha256"), Digests.hex("SHA-256", file).getBytes(UTF_8));
      }
    }
  }
}
