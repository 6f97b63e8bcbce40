/**
 * Reads the files that operators write: configuration, rules and secrets. Every error has a line
 * and a column.
 *
 * <p>Entry points: {@link io.heliograph.syntax.file.TextFiles} decodes bytes, and {@link
 * io.heliograph.syntax.file.YamlMapping} parses YAML. Everything is immutable.
 */
@NullMarked
package io.heliograph.syntax.file;

import org.jspecify.annotations.NullMarked;
