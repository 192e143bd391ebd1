package lockstep.aeron;

import io.aeron.Aeron;
import io.aeron.AeronCounters;
import io.aeron.archive.Archive;
import io.aeron.archive.ArchiveThreadingMode;
import java.util.concurrent.ThreadFactory;
import java.util.function.BooleanSupplier;
import org.agrona.CloseHelper;
import org.agrona.ErrorHandler;
import org.agrona.concurrent.AgentInvoker;
import org.agrona.concurrent.AgentRunner;
import org.agrona.concurrent.NoOpLock;

/**
 * Runs an archive that syncs, so that no sync holds up the driver or the consensus module.
 *
 * <p>The recorder's thread writes all that has arrived, syncs once, and only then publishes the
 * position that this member acknowledges. The conductor's thread syncs the catalog. The replayer
 * never syncs, and stays on the I/O thread, which wakes it with the driver.
 *
 * <p>Threads: runCycle runs on the I/O thread, which must be running during launch and close.
 */
final class ArchiveThreads {
  // Between elections, requests of other members wake nobody.
  private static final long MAX_CONDUCTOR_PAUSE_NS = 20_000_000;
  private static final long MAX_RECORDER_PAUSE_NS = 100_000_000;
  // One step of an operation is soon followed by the next.
  private static final long BUSY_PAUSE_NS = 1_000_000;
  private static final long BUSY_NS = 10_000_000;

  private final DriverTurns driver;
  private final int logPort;
  private final BooleanSupplier isElecting;
  private final HelperIdle conductor;
  private final HelperIdle recorder;
  private long conductorWorkedNs = System.nanoTime();
  private AgentInvoker replayer; // guarded by this
  private Archive archive;
  private volatile boolean isClosing;

  /** `betweenCycles` runs on the conductor's thread, before it pauses. */
  ArchiveThreads(
      final DriverTurns driver,
      final int logPort,
      final BooleanSupplier isElecting,
      final Runnable betweenCycles) {
    this.driver = driver;
    this.logPort = logPort;
    this.isElecting = isElecting;
    recorder = new HelperIdle(() -> MAX_RECORDER_PAUSE_NS, this::afterRecorderWork);
    conductor =
        new HelperIdle(
            () -> {
              betweenCycles.run();
              return conductorPauseNs();
            },
            this::afterConductorWork);
  }

  Archive launch(final Settings settings, final ErrorHandler errors) {
    final Aeron client =
        Aeron.connect(
            Contexts.client(settings, errors)
                .useConductorAgentInvoker(true)
                .clientLock(NoOpLock.INSTANCE));
    archive =
        Archive.launch(
            Contexts.archive(settings, null, errors)
                .threadingMode(ArchiveThreadingMode.DEDICATED)
                .aeron(client)
                .ownsAeronClient(true)
                .errorCounter(
                    client.addCounter(AeronCounters.ARCHIVE_ERROR_COUNT_TYPE_ID, "Archive Errors"))
                .idleStrategySupplier(() -> conductor)
                .recorderIdleStrategySupplier(() -> recorder)
                .threadFactory(ownThread())
                .recorderThreadFactory(ownThread())
                .replayerThreadFactory(runner -> adoptReplayer((AgentRunner) runner, errors)));
    return archive;
  }

  /** Runs the driver and the replayer, and returns their work count. */
  synchronized int runCycle() {
    final int work = (replayer == null ? 0 : replayer.invoke()) + driver.runCycle();
    if (work > 0 && isElecting.getAsBoolean()) {
      wake();
    } else if (QuietSockets.isReadable(logPort)) {
      recorder.wake();
    }
    return work;
  }

  /** Call this when the leader's log has grown. */
  void wakeRecorder() {
    recorder.wake();
  }

  void wake() {
    conductor.wake();
    recorder.wake();
  }

  void close() {
    synchronized (this) {
      isClosing = true;
      replayer = null; // the conductor closes it
    }
    CloseHelper.quietClose(archive);
  }

  private long conductorPauseNs() {
    return System.nanoTime() - conductorWorkedNs < BUSY_NS ? BUSY_PAUSE_NS : MAX_CONDUCTOR_PAUSE_NS;
  }

  private void afterRecorderWork() {
    Natives.wakeConsensus();
    if (isElecting.getAsBoolean()) {
      conductor.wake(); // it closes finished recordings
    }
  }

  private void afterConductorWork() {
    conductorWorkedNs = System.nanoTime();
    recorder.wake();
    Natives.wakeIo();
  }

  private ThreadFactory ownThread() {
    return runner -> {
      final Thread thread =
          new Thread(
              () -> {
                Natives.onArchiveThread();
                try {
                  runner.run();
                } finally {
                  if (!isClosing) {
                    Natives.report("the media driver or the archive has stopped", true);
                  }
                }
              });
      thread.setDaemon(true);
      return thread;
    };
  }

  /** Returns a thread that does nothing. A runner that never ran closes its agent in close. */
  private synchronized Thread adoptReplayer(final AgentRunner runner, final ErrorHandler errors) {
    if (!isClosing) {
      replayer = new AgentInvoker(errors, null, runner.agent());
      replayer.start();
    }
    return new Thread();
  }
}
