package lockstep.aeron;

import io.aeron.cluster.client.ClusterEvent;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;

/**
 * Limits the service's wait for a log that the consensus module has told it to join.
 *
 * <p>If the leader closes that log before the service subscribes, the log never appears. Aeron's
 * service would wait for it forever, and the module for the service. Here the service gives up
 * first, so it sends no late acknowledgement. Then the module restarts its election.
 *
 * <p>Threads: the service thread calls checkService, and the sequencer thread checkModule.
 */
final class JoinTimeout {
  // The driver announces an open log together with its response to the subscription.
  private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(1);
  // These methods of ClusteredServiceAgent are on the stack during that wait.
  private static final Set<String> JOINING = Set.of("joinActiveLog", "awaitImage");

  private final AtomicBoolean hasServiceGivenUp = new AtomicBoolean();

  /** Call this during each of the service's waits. Throws if the service must give up its join. */
  void checkService(final long waitedNs) {
    if (waitedNs >= TIMEOUT_NS && isJoining()) {
      hasServiceGivenUp.set(true);
      throw new ClusterEvent("the log was closed before the engine could join it");
    }
  }

  /** Call this during each of the module's waits. Throws once if the service has given up. */
  void checkModule() {
    if (hasServiceGivenUp.getAndSet(false)) {
      throw new ClusterEvent("the election is abandoned: the engine could not join the log");
    }
  }

  private static boolean isJoining() {
    return StackWalker.getInstance()
        .walk(frames -> frames.map(StackWalker.StackFrame::getMethodName).collect(Collectors.toSet()))
        .containsAll(JOINING);
  }
}
