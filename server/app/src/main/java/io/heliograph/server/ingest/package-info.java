/**
 * The server's part in receiving: rates and redaction before the log, and the accounts of requests
 * after it.
 *
 * <p>Starting points: {@link io.heliograph.server.ingest.IngestPolicySettings}, {@link
 * io.heliograph.server.ingest.TenantLedger}. The receiver calls both on its own threads.
 */
@NullMarked
package io.heliograph.server.ingest;

import org.jspecify.annotations.NullMarked;
