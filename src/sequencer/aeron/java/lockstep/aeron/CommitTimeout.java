package lockstep.aeron;

import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.ElectionState;
import java.lang.reflect.Field;

/**
 * Limits a follower's wait for its new leader's first commit position.
 *
 * <p>A follower replays its log only up to that position. Aeron waits for it without a time-out,
 * and ignores vote requests meanwhile. If the leader steps down or dies first, the follower would
 * never take part in another election.
 *
 * <p>Threads: the sequencer thread.
 */
final class CommitTimeout {
  private final ConsensusModule.Context context;
  private final Field leaderCommit;
  private final Field replayed;
  private final Field recorded;
  private final Field stepBeganNs;

  CommitTimeout(final ConsensusModule.Context context, final Class<?> electionType)
      throws NoSuchFieldException {
    this.context = context;
    leaderCommit = Internals.field(electionType, "notifiedCommitPosition");
    replayed = Internals.field(electionType, "logPosition");
    recorded = Internals.field(electionType, "appendPosition");
    stepBeganNs = Internals.field(electionType, "timeOfLastStateChangeNs");
  }

  /** Whether this member has waited for longer than one step of an election may take. */
  boolean hasExpired(final Object election, final Turn turn) throws IllegalAccessException {
    final long nowNs = context.clusterClock().timeNanos() - turn.uncountedNs();
    return context.electionStateCounter().get() == ElectionState.FOLLOWER_REPLAY.code()
        && leaderCommit.getLong(election) == 0
        && replayed.getLong(election) < recorded.getLong(election)
        && nowNs - stepBeganNs.getLong(election) >= turn.stepTimeoutNs();
  }
}
