/**
 * JMH microbenchmarks that use the same entry points as production code. Each measures the cost of
 * one request, page or vector. Auxiliary counters give the cost per item and per byte.
 *
 * <p>Run them with {@code ./heliograph bench jmh}. A benchmark class is confined to one thread.
 */
@NullMarked
package io.heliograph.bench.micro;

import org.jspecify.annotations.NullMarked;
