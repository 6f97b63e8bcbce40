package io.heliograph.archive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.base.Throwables;
import io.heliograph.base.blocker.Blocker;
import io.heliograph.base.blocker.Remedy;
import io.heliograph.base.file.StorageUnavailableException;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class TaskErrorsTest {

  private final TaskErrors errors = new TaskErrors();

  private Map<String, Blocker> after(Exception failure) throws InterruptedException {
    TaskErrors.Work work =
        () -> {
          Throwables.throwIfUnchecked(failure);
          throw (IOException) failure;
        };
    assertThat(errors.attempt("task", Remedy.CHECK_DISK, work)).isFalse();
    return errors.now();
  }

  @Test
  void status_hasTheLatestFailure_withItsClassIfTheMessageDoesNotExplainIt() throws Exception {
    assertThat(after(new IOException("timeout")))
        .isEqualTo(Map.of("task", new Blocker("timeout", Remedy.CHECK_DISK)));
    assertThat(after(new StorageUnavailableException("disk full", new IOException())).values())
        .map(Blocker::problem)
        .containsExactly("disk full");
    assertThat(after(new IllegalStateException("bug")).values())
        .map(Blocker::problem)
        .containsExactly("java.lang.IllegalStateException: bug");
  }

  @Test
  void failureAtShutdown_endsTheRound_andIsNoError() {
    Thread.currentThread().interrupt();

    assertThatThrownBy(() -> after(new InterruptedIOException()))
        .isInstanceOf(InterruptedException.class);
    assertThat(errors.now()).isEmpty();
  }
}
