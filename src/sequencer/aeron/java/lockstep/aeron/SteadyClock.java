package lockstep.aeron;

import io.aeron.cluster.service.ClusterClock;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.HighResolutionClock;

/**
 * Time since the Unix epoch: the machine's clock at process start, advanced monotonically.
 *
 * <p>Aeron's components use it to check each other's liveness, and the consensus module to check
 * its leader's. With the machine's clock, they would all time out when that clock is stepped.
 */
class SteadyClock implements ClusterClock {
  private static final long START_NS = HighResolutionClock.epochNanos() - System.nanoTime();

  /** For an EpochClock. All components and clients of one driver must use the same clock. */
  static long millis() {
    return TimeUnit.NANOSECONDS.toMillis(START_NS + System.nanoTime());
  }

  @Override
  public TimeUnit timeUnit() {
    return TimeUnit.NANOSECONDS;
  }

  @Override
  public long time() {
    return timeNanos();
  }

  @Override
  public final long timeNanos() {
    return START_NS + System.nanoTime();
  }

  @Override
  public final long timeMillis() {
    return millis();
  }

  @Override
  public final long timeMicros() {
    return TimeUnit.NANOSECONDS.toMicros(timeNanos());
  }
}
