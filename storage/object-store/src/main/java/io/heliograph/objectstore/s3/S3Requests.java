package io.heliograph.objectstore.s3;

import static java.util.Objects.requireNonNullElse;

import com.google.common.base.Throwables;
import com.google.common.util.concurrent.Uninterruptibles;
import io.heliograph.base.file.HumanUnits;
import io.heliograph.objectstore.NotImplementedException;
import io.heliograph.objectstore.ObjectStoreConfig.Credentials;
import io.heliograph.objectstore.TransientStoreException;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import javax.net.ssl.SSLException;
import software.amazon.awssdk.awscore.exception.AwsErrorDetails;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.core.exception.SdkException;

/**
 * Runs requests with a timeout, and converts their failures to {@link IOException}.
 *
 * <p>A platform thread that is blocked on a socket ignores interrupts, and socket writes have no
 * timeout. Interrupting a virtual thread closes the socket that it is blocked on. Each request
 * therefore runs on a virtual thread, which is interrupted when the caller is interrupted or the
 * timeout expires. Thread-safe.
 */
final class S3Requests {

  /** How long to wait for an interrupted thread to end. One in a DNS lookup takes longer. */
  private static final Duration GRACE = Duration.ofSeconds(1);

  private static final Duration SHORT_TIMEOUT = Duration.ofSeconds(2);
  private static final int NOT_IMPLEMENTED = 501;

  /** 409 means that a conditional write conflicted with another one in progress. */
  private static final Set<Integer> TRANSIENT_STATUSES = Set.of(408, 409, 429, 500, 502, 503, 504);

  private final String url;
  private final S3Limits limits;
  private final Optional<Supplier<Credentials>> credentials;

  S3Requests(String url, S3Limits limits, Optional<Supplier<Credentials>> credentials) {
    this.url = url;
    this.limits = limits;
    this.credentials = credentials;
  }

  /**
   * @param verb used in error messages, like {@code key}
   * @param bytes the approximate number of bytes transferred, which extends the timeout
   */
  <T> T run(String verb, String key, long bytes, Callable<T> request) throws IOException {
    if (Thread.currentThread().isInterrupted()) {
      throw new InterruptedIOException(describe(verb, key) + "interrupted");
    }
    Duration time = limits.timeFor(bytes);
    FutureTask<T> task = new FutureTask<>(request);
    Thread thread = Thread.ofVirtual().name("object-store-request").start(task);
    try {
      return task.get(time.toNanos(), TimeUnit.NANOSECONDS);
    } catch (ExecutionException _) {
      throw translated(describe(verb, key), task.exceptionNow());
    } catch (TimeoutException _) {
      stop(thread);
      throw new TransientStoreException(
          describe(verb, key) + "no response within " + HumanUnits.duration(time), null);
    } catch (InterruptedException _) {
      stop(thread);
      Thread.currentThread().interrupt();
      throw new InterruptedIOException(describe(verb, key) + "interrupted");
    }
  }

  /** Returns a copy with a short timeout. */
  S3Requests withShortTimeout() {
    return new S3Requests(
        url, new S3Limits(limits.partBytes(), limits.pageKeys(), SHORT_TIMEOUT), credentials);
  }

  static String codeOf(AwsServiceException result) {
    AwsErrorDetails details = result.awsErrorDetails();
    return details == null ? "" : requireNonNullElse(details.errorCode(), "");
  }

  private static void stop(Thread thread) {
    thread.interrupt();
    Uninterruptibles.joinUninterruptibly(thread, GRACE);
  }

  private IOException translated(String operation, Throwable failure) {
    if (failure instanceof AwsServiceException result) {
      // Do not attach the cause: its message would be logged with secrets unmasked.
      String message = operation + withoutSecrets(textOf(result));
      if (TRANSIENT_STATUSES.contains(result.statusCode())) {
        return new TransientStoreException(message, null);
      }
      return result.statusCode() == NOT_IMPLEMENTED
          ? new NotImplementedException(message)
          : new IOException(message);
    } else if (!(failure instanceof SdkException || failure instanceof UncheckedIOException)) {
      Throwables.throwIfUnchecked(failure);
    }
    String message = operation + requireNonNullElse(failure.getMessage(), failure.toString());
    return isNetworkFailure(failure)
        ? new TransientStoreException(message, failure)
        : new IOException(message, failure);
  }

  /** Excludes missing credentials and untrusted certificates, which need an operator. */
  private static boolean isNetworkFailure(Throwable failure) {
    Throwable root = Throwables.getRootCause(failure);
    return root instanceof IOException && !(root instanceof SSLException);
  }

  private static String textOf(AwsServiceException result) {
    AwsErrorDetails details = result.awsErrorDetails();
    String message = details == null ? null : details.errorMessage();
    return ("HTTP " + result.statusCode() + " " + codeOf(result)).strip()
        + (message == null ? "" : ": " + message);
  }

  private String withoutSecrets(String text) {
    return credentials
        .map(Supplier::get)
        .map(keys -> text.replace(keys.secretKey(), "***").replace(keys.accessKey(), "***"))
        .orElse(text);
  }

  private String describe(String verb, String key) {
    return "cannot " + verb + " " + url + "/" + key + ": ";
  }
}
