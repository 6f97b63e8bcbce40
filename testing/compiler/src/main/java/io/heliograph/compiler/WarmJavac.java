package io.heliograph.compiler;

import javax.inject.Named;
import javax.inject.Singleton;
import javax.tools.JavaCompiler;
import javax.tools.ToolProvider;
import org.codehaus.plexus.compiler.javac.InProcessCompiler;
import org.codehaus.plexus.compiler.javac.JavacCompiler;
import org.codehaus.plexus.compiler.javac.JavaxToolsCompiler;

/** The {@code compilerId} "warm-javac" of maven-compiler-plugin. Thread-safe. */
@Named("warm-javac")
@Singleton
public final class WarmJavac extends JavacCompiler {

  private final InProcessCompiler compiler =
      new JavaxToolsCompiler() {
        @Override
        protected JavaCompiler newJavaCompiler() {
          return new PluginCachingCompiler(ToolProvider.getSystemJavaCompiler());
        }
      };

  @Override
  protected InProcessCompiler inProcessCompiler() {
    return compiler;
  }
}
