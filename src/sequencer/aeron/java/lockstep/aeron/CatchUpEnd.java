package lockstep.aeron;

import io.aeron.cluster.ClusterMember;
import io.aeron.cluster.ConsensusModule;
import java.lang.reflect.Method;
import java.util.concurrent.TimeUnit;
import org.agrona.LangUtil;
import org.agrona.collections.Long2LongHashMap;

/**
 * Lets a leader end the catch-up of a follower that stays close behind it.
 *
 * <p>Aeron ends a catch-up only when the follower reports the very end of the leader's log. That
 * never happens if entries arrive less than a round trip apart, so the follower would stay in its
 * election forever. The live log retransmits the few entries that the follower still lacks.
 *
 * <p>Threads: the sequencer thread.
 */
final class CatchUpEnd {
  // ConsensusModuleAgent.APPEND_POSITION_FLAG_CATCHUP.
  static final short CATCHES_UP = 1;

  private static final long CLOSE_FOR_NS = TimeUnit.MILLISECONDS.toNanos(250);
  private static final long NEVER = Long.MIN_VALUE;

  private final ConsensusModule.Context context;
  private final Object agent;
  private final Method endCatchUp;
  private final long closeBytes;
  private final Long2LongHashMap closeSinceNs = new Long2LongHashMap(NEVER);

  CatchUpEnd(final ConsensusModule module, final long termBytes)
      throws ReflectiveOperationException {
    context = module.context();
    agent = Internals.agentOf(module);
    endCatchUp =
        Internals.method(
            agent.getClass(), "trackCatchupCompletion", ClusterMember.class, long.class, short.class);
    // A follower listens to the live log when it is within a quarter of a term.
    closeBytes = termBytes / 16;
  }

  /** Called on the leader when a follower in catch-up reports its position. */
  void onPosition(final ClusterMember follower, final long term, final long position) {
    final long nowNs = System.nanoTime();
    final long sinceNs = closeSinceNs.get(follower.id());
    if (context.commitPositionCounter().get() - position > closeBytes) {
      closeSinceNs.remove(follower.id());
    } else if (sinceNs == NEVER || nowNs - sinceNs > 2 * CLOSE_FOR_NS) {
      closeSinceNs.put(follower.id(), nowNs);
    } else if (nowNs - sinceNs > CLOSE_FOR_NS) {
      closeSinceNs.remove(follower.id());
      end(follower, term);
    }
  }

  private void end(final ClusterMember follower, final long term) {
    final long position = follower.logPosition();
    try {
      endCatchUp.invoke(agent, follower.logPosition(Long.MAX_VALUE), term, CATCHES_UP);
    } catch (final ReflectiveOperationException ex) {
      LangUtil.rethrowUnchecked(ex);
    } finally {
      follower.logPosition(position);
    }
  }
}
