/**
 * Heliograph's benchmarks. Only the module {@code evaluation} depends on them.
 *
 * <p>Start with {@link io.heliograph.bench.Bench}, the command behind {@code ./heliograph bench},
 * which has one command per benchmark. The comparisons with peers are in {@code race}, the UI's
 * pages in {@code pages}, the whole server under load in {@code fullload} and {@code firm}, and the
 * query interfaces in {@code interfaces}. Shared code is in {@code data} (requests), {@code load}
 * (sending), {@code process} and {@code server} (processes), and {@code result} (output). Confined
 * to the main thread unless a package says otherwise.
 */
@NullMarked
package io.heliograph.bench;

import org.jspecify.annotations.NullMarked;
