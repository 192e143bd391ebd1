package lockstep.aeron;

import io.aeron.driver.MediaDriver;
import java.util.function.IntSupplier;
import org.agrona.concurrent.AgentInvoker;

/**
 * Runs the duty cycles of the media driver and the archive.
 *
 * <p>Threads: the I/O thread. The archive's sessions reject calls from any other thread.
 */
final class IoCycles {
  // A lone packet causes work in fewer consecutive duty cycles than this.
  private static final int BUSY_CYCLES = 4;
  private static final int MAX_CYCLES_PER_RUN = 8;
  // A duty cycle may wait for a slow disk, and the heartbeats must not wait for several of those.
  private static final long MAX_RUN_NS = 1_000_000;

  private final AgentInvoker driver;
  private final DriverSockets sockets;
  private final DriverTurns driverTurns;
  private final IntSupplier cycle;
  private final SetupRetries setupRetries;
  private int cyclesWithWork; // consecutive, up to BUSY_CYCLES

  /** `cycle` runs `driverTurns`, and returns the work count, or -1 if the archive has stopped. */
  IoCycles(
      final MediaDriver driver,
      final DriverSockets sockets,
      final DriverTurns driverTurns,
      final IntSupplier cycle)
      throws ReflectiveOperationException {
    this.driver = driver.sharedAgentInvoker();
    this.sockets = sockets;
    this.driverTurns = driverTurns;
    this.cycle = cycle;
    setupRetries = new SetupRetries(driver);
  }

  /**
   * Runs one duty cycle, which is enough to receive and record a packet, or to send one. Under load
   * it runs several, so that one acknowledgement covers many packets. Returns how many had work.
   */
  int run(final boolean isFailover) {
    final long beganNs = System.nanoTime();
    int cycles = 0;
    do {
      if (runCycle(isFailover) == 0) {
        cyclesWithWork = 0;
        break;
      }
      cyclesWithWork = Math.min(cyclesWithWork + 1, BUSY_CYCLES);
    } while (++cycles < MAX_CYCLES_PER_RUN && isBusy() && System.nanoTime() - beganNs < MAX_RUN_NS);
    return cycles;
  }

  private boolean isBusy() {
    return cyclesWithWork == BUSY_CYCLES;
  }

  private int runCycle(final boolean isFailover) {
    if (isFailover) {
      try {
        setupRetries.hurry();
      } catch (final IllegalAccessException ex) {
        throw new IllegalStateException(ex);
      }
    }
    QuietSockets.readable = Natives.readablePorts();
    driverTurns.begin(isBusy() && QuietSockets.readable != 0);
    final int work = cycle.getAsInt();
    if (work == 0 && QuietSockets.logSends != null) {
      QuietSockets.logSends.flush();
    }
    sockets.reportNew();
    if (driver.isClosed() || work < 0) {
      Natives.report("the media driver or the archive has stopped", true);
    }
    return work;
  }
}
