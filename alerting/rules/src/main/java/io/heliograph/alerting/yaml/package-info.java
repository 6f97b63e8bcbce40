/**
 * Reads YAML files strictly: every field is known, and every error has a place.
 *
 * <p>Starting point: {@link io.heliograph.alerting.yaml.YamlMapping}. Everything is immutable.
 */
@NullMarked
package io.heliograph.alerting.yaml;

import org.jspecify.annotations.NullMarked;
