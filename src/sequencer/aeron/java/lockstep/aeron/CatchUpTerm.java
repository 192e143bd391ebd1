package lockstep.aeron;

import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.ElectionState;
import java.lang.reflect.Field;
import java.lang.reflect.Method;

/**
 * Lets a follower enter its leader's term as soon as its catch-up starts, just like a follower that
 * joins the live log.
 *
 * <p>Aeron leaves the follower in its old term until it executes the first entry of the new term,
 * which must be committed first. But the leader counts an acknowledgement from an older term only
 * up to the end of that term (RaftRules, rule 2). If the majority depended on this follower, the
 * two would deadlock. The follower also writes the term to its recording log, so that the entries
 * it acknowledges have their true term in the next election.
 *
 * <p>Threads: the sequencer thread.
 */
final class CatchUpTerm {
  private final ConsensusModule.Context context;
  private final Object agent;
  private final Field election;
  private final Field leaderTerm;
  private final Field logTerm;
  private final Method recordLeaderTerm;
  private final Method enterTerm;

  CatchUpTerm(final ConsensusModule module) throws ReflectiveOperationException {
    context = module.context();
    agent = Internals.agentOf(module);
    election = Internals.field(agent.getClass(), "election");
    leaderTerm = Internals.field(election.getType(), "leadershipTermId");
    logTerm = Internals.field(election.getType(), "logLeadershipTermId");
    recordLeaderTerm = Internals.method(election.getType(), "updateRecordingLog", long.class);
    enterTerm = Internals.method(agent.getClass(), "leadershipTermId", long.class);
  }

  /** Call this before each duty cycle during an election. */
  void beforeTurn() throws ReflectiveOperationException {
    if (context.electionStateCounter().get() != ElectionState.FOLLOWER_CATCHUP.code()) {
      return;
    }
    final Object current = election.get(agent);
    final long term = leaderTerm.getLong(current);
    if (logTerm.getLong(current) < term) {
      // Older terms are replicated before the catch-up, so this one begins where the catch-up does.
      recordLeaderTerm.invoke(current, context.clusterClock().timeNanos());
    }
    if (context.leadershipTermIdCounter().get() < term) {
      enterTerm.invoke(agent, term);
    }
  }
}
