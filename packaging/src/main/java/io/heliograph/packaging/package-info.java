/**
 * The steps of {@code ./heliograph package} that need Java libraries: CycloneDX bills of materials
 * (SBOMs), and the container image, built with Jib. The scripts in {@code launcher/package} call
 * these steps and do the rest.
 *
 * <p>Start with {@link io.heliograph.packaging.Packager}. Everything except Jib's own work runs on
 * the main thread.
 */
@NullMarked
package io.heliograph.packaging;

import org.jspecify.annotations.NullMarked;
