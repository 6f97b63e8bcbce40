package io.heliograph.compiler;

import static javax.tools.StandardLocation.ANNOTATION_PROCESSOR_PATH;

import java.io.InputStream;
import java.io.OutputStream;
import java.io.Writer;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.charset.Charset;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import javax.lang.model.SourceVersion;
import javax.tools.DiagnosticListener;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileManager;
import javax.tools.JavaFileObject;
import javax.tools.StandardJavaFileManager;
import org.jspecify.annotations.Nullable;

/** A compiler whose file managers reuse the class loader of a processor path. Thread-safe. */
final class PluginCachingCompiler implements JavaCompiler {

  /** Per thread, since Error Prone's static caches hold the state of one compilation. */
  private static final ThreadLocal<Map<List<Path>, ClassLoader>> LOADERS =
      ThreadLocal.withInitial(HashMap::new);

  private final JavaCompiler javac;

  PluginCachingCompiler(JavaCompiler javac) {
    this.javac = javac;
  }

  @Override
  public StandardJavaFileManager getStandardFileManager(
      @Nullable DiagnosticListener<? super JavaFileObject> listener,
      @Nullable Locale locale,
      @Nullable Charset charset) {
    StandardJavaFileManager files = javac.getStandardFileManager(listener, locale, charset);
    // The JDK has no forwarding class for this interface.
    InvocationHandler forwarding =
        (_, method, arguments) -> {
          if (method.getName().equals("getClassLoader")
              && arguments[0] == ANNOTATION_PROCESSOR_PATH) {
            return pluginLoader(files);
          }
          try {
            return method.invoke(files, arguments);
          } catch (InvocationTargetException e) {
            throw e.getTargetException();
          }
        };
    return (StandardJavaFileManager)
        Proxy.newProxyInstance(
            getClass().getClassLoader(),
            new Class<?>[] {StandardJavaFileManager.class},
            forwarding);
  }

  private static ClassLoader pluginLoader(StandardJavaFileManager files) {
    List<Path> path = new ArrayList<>();
    files.getLocationAsPaths(ANNOTATION_PROCESSOR_PATH).forEach(path::add);
    // javac closes a Closeable loader after the compilation, so it gets a child that is not.
    return LOADERS
        .get()
        .computeIfAbsent(
            path, _ -> new ClassLoader(files.getClassLoader(ANNOTATION_PROCESSOR_PATH)) {});
  }

  @Override
  public CompilationTask getTask(
      @Nullable Writer out,
      @Nullable JavaFileManager files,
      @Nullable DiagnosticListener<? super JavaFileObject> listener,
      @Nullable Iterable<String> options,
      @Nullable Iterable<String> classes,
      @Nullable Iterable<? extends JavaFileObject> sources) {
    return javac.getTask(out, files, listener, options, classes, sources);
  }

  @Override
  public int isSupportedOption(String option) {
    return javac.isSupportedOption(option);
  }

  @Override
  public int run(InputStream in, OutputStream out, OutputStream err, String... arguments) {
    return javac.run(in, out, err, arguments);
  }

  @Override
  public Set<SourceVersion> getSourceVersions() {
    return javac.getSourceVersions();
  }
}
