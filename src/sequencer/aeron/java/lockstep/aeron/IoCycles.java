package lockstep.aeron;

import io.aeron.archive.Archive;
import io.aeron.driver.MediaDriver;
import java.util.concurrent.locks.ReentrantLock;
import org.agrona.concurrent.AgentInvoker;

/**
 * Runs the duty cycles of the media driver and the archive. aeron_threads.h decides whether the I/O
 * thread or the sequencer thread runs them.
 *
 * <p>Threads: those two; a lock keeps their cycles apart.
 */
final class IoCycles {
  private final ReentrantLock lock = new ReentrantLock();
  private final AgentInvoker driver;
  private final DriverSockets sockets;
  private final DriverTurns driverTurns;
  private final AgentInvoker archive;
  private final SetupRetries setupRetries;

  IoCycles(
      final MediaDriver driver,
      final DriverSockets sockets,
      final DriverTurns driverTurns,
      final Archive archive)
      throws ReflectiveOperationException {
    this.driver = driver.sharedAgentInvoker();
    this.sockets = sockets;
    this.driverTurns = driverTurns;
    this.archive = archive.invoker();
    setupRetries = new SetupRetries(driver);
  }

  /** Returns the work count, which is 0 if the other thread is in a cycle. */
  int run(final boolean isFailover) {
    if (!lock.tryLock()) {
      return 0;
    }
    try {
      if (isFailover) {
        setupRetries.hurry();
      }
      QuietSockets.readable = Natives.readablePorts();
      driverTurns.begin();
      final int work = archive.invoke();
      sockets.reportNew();
      if (driver.isClosed() || archive.isClosed()) {
        Natives.report("the media driver or the archive has stopped", true);
      }
      return work;
    } catch (final IllegalAccessException ex) {
      throw new IllegalStateException(ex);
    } finally {
      lock.unlock();
    }
  }
}
