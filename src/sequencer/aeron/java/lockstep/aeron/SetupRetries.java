package lockstep.aeron;

import io.aeron.driver.Configuration;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.NetworkPublication;
import java.lang.reflect.Field;

/**
 * Makes the driver repeat its set-up frames quickly during an election. A new leader sends the
 * log's first frame before any follower listens, and the driver would repeat it after 100 ms.
 *
 * <p>Threads: the one that runs the driver.
 */
final class SetupRetries {
  private static final long INTERVAL_NS = 1_000_000;

  private final Object sender;
  private final Field publications;
  private final Field lastSetup;
  private long dueNs = System.nanoTime();

  SetupRetries(final MediaDriver driver) throws ReflectiveOperationException {
    sender = Internals.valueOf(Internals.valueOf(driver.context(), "senderProxy"), "sender");
    publications = Internals.field(sender.getClass(), "networkPublications");
    lastSetup = Internals.mutable(NetworkPublication.class, "timeOfLastSetupNs", long.class);
  }

  /** The driver sends a frame only for a publication that lacks a receiver or was asked for one. */
  void hurry() throws IllegalAccessException {
    final long nowNs = System.nanoTime();
    if (nowNs - dueNs < 0) {
      return;
    }
    dueNs = nowNs + INTERVAL_NS;
    for (final Object publication : (Object[]) publications.get(sender)) {
      lastSetup.setLong(publication, nowNs - 2 * Configuration.PUBLICATION_SETUP_TIMEOUT_NS);
    }
  }
}
