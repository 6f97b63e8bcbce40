package io.heliograph.server.blocking;

import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.lang.instrument.Instrumentation;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import javax.management.JMException;
import javax.management.ObjectName;
import org.jspecify.annotations.Nullable;

/** Loads itself as an agent into the running JVM, so that tests need no JVM option. Thread-safe. */
public final class TestAgent {

  private static volatile @Nullable Instrumentation loaded;

  private TestAgent() {}

  /** Called by the JVM. */
  public static void agentmain(String arguments, Instrumentation instrumentation) {
    loaded = instrumentation;
  }

  public static synchronized Instrumentation instrumentation() throws IOException, JMException {
    return loaded == null ? load() : loaded;
  }

  private static Instrumentation load() throws IOException, JMException {
    Manifest manifest = new Manifest();
    Map.of(
            "Manifest-Version",
            "1.0",
            "Agent-Class",
            TestAgent.class.getName(),
            "Can-Retransform-Classes",
            "true")
        .forEach(manifest.getMainAttributes()::putValue);
    Path jar = Files.createTempFile("test-agent", ".jar");
    jar.toFile().deleteOnExit();
    new JarOutputStream(Files.newOutputStream(jar), manifest).close();
    Object output =
        ManagementFactory.getPlatformMBeanServer()
            .invoke(
                new ObjectName("com.sun.management:type=DiagnosticCommand"),
                "jvmtiAgentLoad",
                new Object[] {new String[] {'"' + jar.toString() + '"'}},
                new String[] {String[].class.getName()});
    return requireNonNull(loaded, "the JVM did not load the agent: " + output);
  }
}
