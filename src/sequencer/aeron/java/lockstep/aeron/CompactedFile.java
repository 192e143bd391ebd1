package lockstep.aeron;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;

/**
 * A list that Aeron keeps in a file and only appends to. This class replaces the file with one that
 * has only the entries still in use, while Aeron runs. A crash leaves either file.
 *
 * <p>Threads: the thread that owns the list calls poll, and runs the abstract methods there. Another
 * thread calls compact, so that the owner does not wait for the new file to be written.
 */
abstract class CompactedFile {
  private static final long OWNER_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(1);

  protected final Path path;
  private final int slackBytes;
  private final boolean syncs;
  private volatile FutureTask<?> errand;

  /** The file is replaced once that saves slackBytes. */
  CompactedFile(final Path path, final int slackBytes, final boolean syncs) {
    this.path = path;
    this.slackBytes = slackBytes;
    this.syncs = syncs;
  }

  /** The size of all entries. */
  protected abstract long usedBytes() throws Exception;

  /** The whole content of the new file. */
  protected abstract ByteBuffer liveBytes() throws Exception;

  /** Makes Aeron use the new file. */
  protected abstract void reopen(int bytes) throws Exception;

  final void poll() {
    final FutureTask<?> due = errand;
    if (due != null) {
      errand = null;
      due.run();
    }
  }

  /** Does nothing if the owner is busy, or changes the list meanwhile. */
  final void compact() throws IOException, InterruptedException, ExecutionException {
    final ByteBuffer live = onOwner(this::liveBytesIfDue);
    if (live == null) {
      return;
    }
    final Path next = path.resolveSibling(path.getFileName() + ".new");
    try {
      Files.write(next, live.array());
      sync(next);
      onOwner(() -> live.equals(liveBytes()) && replaceWith(next, live.capacity()));
    } finally {
      Files.deleteIfExists(next);
    }
  }

  private ByteBuffer liveBytesIfDue() throws Exception {
    final ByteBuffer live = liveBytes();
    return usedBytes() - live.capacity() < slackBytes ? null : live;
  }

  private boolean replaceWith(final Path next, final int bytes) throws IOException {
    Files.move(next, path, StandardCopyOption.ATOMIC_MOVE);
    try {
      if (syncs) {
        sync(path.getParent()); // before anything is acknowledged that only the new file has
      }
      reopen(bytes);
    } catch (final Exception ex) {
      Natives.report(path + " was replaced, but cannot be used: " + ex, true);
    }
    return true;
  }

  /** Returns null if the owner does not respond in time. */
  private <T> T onOwner(final Callable<T> work) throws InterruptedException, ExecutionException {
    final FutureTask<T> task = new FutureTask<>(work);
    errand = task;
    final StepIdle idle = new StepIdle();
    for (final long beganNs = System.nanoTime(); !task.isDone(); idle.idle()) {
      if (System.nanoTime() - beganNs > OWNER_TIMEOUT_NS && task.cancel(false)) {
        return null;
      }
    }
    return task.get();
  }

  private static void sync(final Path path) throws IOException {
    try (FileChannel file = FileChannel.open(path, StandardOpenOption.READ)) {
      file.force(true);
    }
  }
}
