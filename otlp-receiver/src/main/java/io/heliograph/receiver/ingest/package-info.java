/**
 * The steps that all ingest protocols share: admission control, validation, appending to the ingest
 * log, and reporting the outcome.
 *
 * <p>Starting point: {@link io.heliograph.receiver.ingest.Ingestion}. This package is
 * protocol-independent.
 */
@NullMarked
package io.heliograph.receiver.ingest;

import org.jspecify.annotations.NullMarked;
