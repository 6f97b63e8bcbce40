/**
 * The templates of {@code line_format} and {@code label_format}: Go templates with all functions
 * that Loki's documentation lists.
 *
 * <p>Entry points: {@link io.heliograph.logql.template.LineTemplate} is a parsed template, and
 * {@link io.heliograph.logql.template.TemplateData} supplies its data. Templates are thread-safe.
 */
@NullMarked
package io.heliograph.logql.template;

import org.jspecify.annotations.NullMarked;
