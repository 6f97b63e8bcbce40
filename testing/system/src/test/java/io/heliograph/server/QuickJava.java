package io.heliograph.server;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.stream.Stream;
import java.util.zip.Deflater;

/**
 * Builds the java command for a frequently started program on this process's class path. Classes
 * are packed into jars, as the JVM's startup cache requires. Immutable.
 */
public final class QuickJava {

  private final Path directory;
  private final String classPath;

  private QuickJava(Path directory, String classPath) {
    this.directory = directory;
    this.classPath = classPath;
  }

  /** Packs the class path's directories into jars in {@code directory}. */
  public static QuickJava open(Path directory) throws IOException {
    Files.createDirectories(directory);
    List<String> jars = new ArrayList<>();
    for (String entry : System.getProperty("java.class.path").split(java.io.File.pathSeparator)) {
      Path path = Path.of(entry);
      if (Files.isDirectory(path)) {
        Path jar = directory.resolve(jars.size() + ".jar");
        pack(path, jar);
        jars.add(jar.toString());
      } else if (Files.exists(path)) {
        jars.add(entry);
      }
    }
    return new QuickJava(directory, String.join(java.io.File.pathSeparator, jars));
  }

  /** Uses the server's jars that {@code ./heliograph} has built in other sources instead. */
  static QuickJava ofBuild(Path sources, Path directory) throws IOException {
    Path lib = sources.resolve("target/launcher/lib");
    List<String> jars =
        Files.readAllLines(lib.resolve("server.classpath")).stream()
            .map(jar -> lib.resolve(jar).toString())
            .toList();
    return new QuickJava(
        Files.createDirectories(directory), String.join(java.io.File.pathSeparator, jars));
  }

  private static void pack(Path classes, Path jar) throws IOException {
    try (OutputStream out = Files.newOutputStream(jar);
        JarOutputStream packed = new JarOutputStream(out);
        Stream<Path> files = Files.walk(classes)) {
      packed.setLevel(Deflater.NO_COMPRESSION);
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        packed.putNextEntry(new JarEntry(classes.relativize(file).toString()));
        Files.copy(file, packed);
        packed.closeEntry();
      }
    }
  }

  /** Runs the program and keeps what the JVM learns until it ends. */
  public List<String> learning(Class<?> program, String... arguments) {
    return command("-XX:AOTCacheOutput=" + cache(), program, arguments);
  }

  /** Runs the program with what the JVM has learnt, if it has. */
  public List<String> command(Class<?> program, String... arguments) {
    // Naming a missing cache would also turn off the JDK's own class data archive.
    String cacheOption = Files.exists(cache()) ? "-XX:AOTCache=" + cache() : "-Xshare:auto";
    return command(cacheOption, program, arguments);
  }

  private Path cache() {
    return directory.resolve("learnt.aot");
  }

  private List<String> command(String cacheOption, Class<?> program, String... arguments) {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.add(cacheOption);
    command.addAll(
        List.of(
            "-Xlog:disable",
            "-XX:+DisplayVMOutputToStderr",
            "-Xmx256m",
            "-XX:+UseSerialGC",
            "-XX:TieredStopAtLevel=1",
            "-ea",
            "--enable-native-access=ALL-UNNAMED",
            "-Djava.io.tmpdir=" + directory,
            "-cp",
            classPath,
            program.getName()));
    command.addAll(List.of(arguments));
    return command;
  }
}
