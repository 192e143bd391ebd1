package lockstep.aeron;

import io.aeron.archive.Archive;
import io.aeron.driver.MediaDriver;
import org.agrona.concurrent.AgentInvoker;

/**
 * Runs the duty cycles of the media driver and the archive.
 *
 * <p>Threads: the I/O thread. The archive's sessions reject calls from any other thread.
 */
final class IoCycles {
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

  /** Returns the work count. */
  int run(final boolean isFailover) {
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
    }
  }
}
